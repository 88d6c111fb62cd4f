wf_library(wf_held DEPENDS wf_documents wf_wire wf_policy PkgConfig::GLIB)
