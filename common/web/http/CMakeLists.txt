wf_library(wf_http DEPENDS wf_template wf_base PkgConfig::JANSSON PRIVATE PkgConfig::GLIB PkgConfig::ZLIB)
