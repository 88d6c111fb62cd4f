wf_library(wf_forms DEPENDS wf_material wf_rule_packs endorse_proto PRIVATE wf_conf wf_language PkgConfig::GLIB)
