wf_library(wf_names PRIVATE wf_base PkgConfig::GLIB)
