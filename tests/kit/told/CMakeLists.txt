# The machines of one program from message to all that comes out, as text.
wf_library(told_kit DEPENDS wf_kit wf_runtime PkgConfig::JANSSON PkgConfig::GLIB)
