# The machines of one program from message to all that comes out, as text.
wf_library(golden_kit DEPENDS wf_kit wf_runtime PkgConfig::JANSSON PkgConfig::GLIB)
