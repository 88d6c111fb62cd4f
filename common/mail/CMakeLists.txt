# The port for email, and its two adapters.  Only main programs and tests may link an adapter.
wf_library(wf_mail SOURCES wf_mailer.c wf_mail_judge.c wf_mail_return.c DEPENDS wf_base)
wf_library(wf_curl_mailer SOURCES curl_dialogue.c curl_mailer.c DEPENDS wf_mail wf_curl PRIVATE PkgConfig::CURL Threads::Threads)
wf_library(wf_maildir SOURCES maildir_mailer.c DEPENDS wf_mail)
