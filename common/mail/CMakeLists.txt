# Reading email, and the port for sending it with its two adapters, which only main programs and tests may link.
wf_library(wf_mail SOURCES wf_mail_cause.c wf_mailer.c wf_mail_judge.c wf_mail_return.c wf_mail_token.c gmime_reader.c DEPENDS wf_base PRIVATE PkgConfig::GMIME)
if(WF_SANITIZE MATCHES address)
  target_compile_definitions(wf_mail PRIVATE WF_FINDS_LEAKS)
endif()
wf_library(wf_curl_login SOURCES curl_login.c DEPENDS wf_mail wf_curl PRIVATE PkgConfig::CURL PkgConfig::GLIB Threads::Threads)
wf_library(wf_curl_mailer SOURCES curl_dialogue.c curl_mailer.c DEPENDS wf_curl_login PRIVATE PkgConfig::CURL PkgConfig::GLIB Threads::Threads)
wf_library(wf_maildir SOURCES maildir_mailer.c DEPENDS wf_mail PRIVATE PkgConfig::GLIB)
# The port for bounces, and its two adapters.
wf_library(wf_mailbox SOURCES wf_mailbox.c DEPENDS wf_mail PRIVATE PkgConfig::GLIB Threads::Threads)
wf_library(wf_mailbox_adapters SOURCES curl_imap.c curl_mailbox.c maildir_mailbox.c DEPENDS wf_curl_login PRIVATE PkgConfig::CURL PkgConfig::GLIB)
