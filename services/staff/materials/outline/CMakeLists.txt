wf_library(wf_outline DEPENDS wf_materials PRIVATE wf_office_files wf_policy wf_language PkgConfig::GLIB)
