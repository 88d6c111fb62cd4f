wf_library(wf_account DEPENDS wf_base PRIVATE wf_wire PkgConfig::GLIB PkgConfig::SODIUM)
