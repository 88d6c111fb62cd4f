# The readers of what people type.  Linking them does not bring the header of the bare parsers behind them.
add_library(wf_bare INTERFACE)
target_include_directories(wf_bare INTERFACE bare)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
wf_library(wf_typed SOURCES ${sources} DEPENDS wf_base PRIVATE wf_bare wf_language wf_table wf_wire PkgConfig::GLIB)
