file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
wf_library(wf_wire SOURCES ${sources} DEPENDS wf_base wf_core endorse_proto PRIVATE PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::GLIB PkgConfig::IDN2)
target_include_directories(wf_wire PUBLIC text)
