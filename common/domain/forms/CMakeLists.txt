wf_library(wf_forms DEPENDS wf_base endorse_proto PRIVATE wf_conf wf_language PkgConfig::GLIB)
