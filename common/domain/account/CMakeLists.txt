wf_library(wf_account DEPENDS wf_base PRIVATE wf_seal PkgConfig::GLIB PkgConfig::SODIUM)
