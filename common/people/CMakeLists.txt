wf_library(wf_people DEPENDS wf_port wf_wire PkgConfig::JANSSON PRIVATE PkgConfig::SODIUM PkgConfig::GLIB)
