wf_library(wf_people DEPENDS wf_port wf_seal PkgConfig::JANSSON PRIVATE PkgConfig::SODIUM PkgConfig::GLIB)
