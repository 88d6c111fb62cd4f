wf_library(wf_wire DEPENDS wf_base wf_core endorse_proto PRIVATE PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::GLIB PkgConfig::IDN2)
