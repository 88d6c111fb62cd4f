wf_library(wf_face DEPENDS wf_policy wf_port PRIVATE m PkgConfig::GLIB)
