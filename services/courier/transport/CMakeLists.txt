# The ports for web requests and for bounces.  The one for sending email is wf_mailer.h.
wf_library(wf_http_client SOURCES wf_http_client.c DEPENDS wf_port)
wf_library(wf_mailbox SOURCES wf_mailbox.c DEPENDS wf_mail PRIVATE PkgConfig::GLIB Threads::Threads)
# Their adapters, which only the main program and tests may link.
wf_library(wf_curl SOURCES curl_engine.c curl_http_client.c DEPENDS wf_http_client PRIVATE PkgConfig::CURL Threads::Threads)
wf_library(wf_curl_login SOURCES curl_login.c wf_mail_token.c DEPENDS wf_mail wf_curl PRIVATE PkgConfig::CURL PkgConfig::GLIB Threads::Threads)
wf_library(wf_curl_mailer SOURCES curl_dialogue.c curl_mailer.c DEPENDS wf_curl_login PRIVATE PkgConfig::CURL PkgConfig::GLIB Threads::Threads)
wf_library(wf_maildir SOURCES maildir_mailer.c DEPENDS wf_mail PRIVATE PkgConfig::GLIB)
wf_library(wf_mailbox_adapters SOURCES curl_imap.c curl_mailbox.c maildir_mailbox.c DEPENDS wf_curl_login PRIVATE PkgConfig::CURL PkgConfig::GLIB)
