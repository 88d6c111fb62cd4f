wf_library(wf_base DEPENDS PkgConfig::JANSSON)
