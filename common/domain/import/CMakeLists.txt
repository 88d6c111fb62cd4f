wf_library(wf_import DEPENDS wf_bulk wf_table wf_wire wf_policy wf_people wf_names PkgConfig::GLIB)
