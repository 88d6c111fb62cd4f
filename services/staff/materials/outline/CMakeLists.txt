wf_library(wf_outline DEPENDS wf_materials PRIVATE wf_table wf_policy wf_language PkgConfig::GLIB)
