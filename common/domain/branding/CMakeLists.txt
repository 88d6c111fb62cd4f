wf_library(wf_branding DEPENDS wf_policy wf_port PRIVATE m PkgConfig::GLIB)
