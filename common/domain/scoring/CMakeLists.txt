wf_library(wf_adjudicate_core SOURCES adjudicate_core.c rubric_core.c DEPENDS wf_base)
wf_library(wf_rule_packs SOURCES rule_pack_file.c DEPENDS wf_adjudicate_core wf_base PRIVATE wf_conf PkgConfig::GLIB)
