file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
wf_library(wf_import SOURCES ${sources} DEPENDS wf_bulk wf_table wf_typed wf_wire wf_policy wf_people wf_names PkgConfig::GLIB)
target_include_directories(wf_import PUBLIC cells columns matching payments rows)
# These tell what a column holds, and which day a cell means.  All other files have only the readers of wf_typed.h.
list(FILTER sources INCLUDE REGEX "/common/import/(columns/.*|cells/import_dates\\.c)$")
set_source_files_properties(${sources} PROPERTIES INCLUDE_DIRECTORIES ${CMAKE_SOURCE_DIR}/common/typed/bare)
