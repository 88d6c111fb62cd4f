wf_library(wf_mirror DEPENDS wf_record wf_runtime PRIVATE PkgConfig::GLIB)
