wf_library(wf_mirror DEPENDS wf_runtime PRIVATE PkgConfig::GLIB)
