# Reading email, and saying why one has not arrived.
wf_library(wf_mail DEPENDS wf_base PRIVATE PkgConfig::GMIME)
if(WF_SANITIZE MATCHES address)
  target_compile_definitions(wf_mail PRIVATE WF_FINDS_LEAKS)
endif()
