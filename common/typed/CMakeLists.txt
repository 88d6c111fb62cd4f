# The readers of what people type.  Only they and the import of lists see the bare parsers behind them.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
wf_library(wf_typed SOURCES ${sources} DEPENDS wf_base PRIVATE wf_language wf_table wf_wire PkgConfig::GLIB)
target_include_directories(wf_typed PUBLIC bare)
