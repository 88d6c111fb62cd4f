wf_library(wf_check SOURCES wf_check.c DEPENDS wf_forms wf_wire PkgConfig::GLIB)
