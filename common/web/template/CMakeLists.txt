# Pages without a server: templates, their models, files inside programs.
wf_library(wf_template DEPENDS wf_base PkgConfig::JANSSON PRIVATE PkgConfig::GLIB)
