wf_library(wf_ethics DEPENDS wf_material wf_wire PRIVATE PkgConfig::GLIB)
