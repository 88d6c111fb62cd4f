wf_library(wf_conf DEPENDS wf_base PkgConfig::CONFUSE PRIVATE PkgConfig::GLIB)
