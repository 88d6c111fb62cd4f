# The page kit of gateway, desk, and workspace.
wf_library(wf_page DEPENDS wf_http wf_language wf_runtime wf_typed PkgConfig::GLIB PRIVATE PkgConfig::SODIUM Threads::Threads)
