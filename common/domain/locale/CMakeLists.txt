wf_library(wf_locale_choice DEPENDS wf_language wf_policy PRIVATE PkgConfig::GLIB)
