wf_library(wf_names PRIVATE PkgConfig::GLIB)
