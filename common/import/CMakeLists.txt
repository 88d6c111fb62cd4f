file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
wf_library(wf_import SOURCES ${sources} DEPENDS wf_bulk wf_table wf_typed wf_wire wf_policy wf_people wf_names PkgConfig::GLIB)
target_include_directories(wf_import PUBLIC cells columns matching payments rows)
