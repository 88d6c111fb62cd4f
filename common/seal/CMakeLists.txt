# Sealing, signing, and mailed links.
wf_library(wf_seal DEPENDS wf_wire PRIVATE PkgConfig::CRYPTO PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::GLIB)
