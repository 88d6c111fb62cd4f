wf_library(wf_held DEPENDS wf_wire wf_policy PkgConfig::GLIB)
