wf_library(wf_port DEPENDS wf_base PkgConfig::GLIB)
