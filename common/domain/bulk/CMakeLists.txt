wf_library(wf_bulk DEPENDS wf_wire PkgConfig::GLIB)
