wf_library(wf_forms DEPENDS wf_material endorse_proto PRIVATE wf_conf wf_language PkgConfig::GLIB)
