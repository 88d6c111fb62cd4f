# Machines are grouped by subject.  Each has a folder with its decisions (*_core.c, pure) and the shell around them.
file(GLOB_RECURSE cores CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_core.c)
file(GLOB_RECURSE shell CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER shell EXCLUDE REGEX "(_core|/main)\\.c$")
wf_library(wf_intake_core SOURCES ${cores} DEPENDS wf_account wf_core wf_ethics wf_policy)
wf_library(
  wf_intake
  SOURCES ${shell}
  DEPENDS wf_intake_core wf_record wf_branding wf_check wf_documents wf_forms wf_language wf_policy_rules wf_runtime wf_wire wf_port wf_people wf_names wf_mirror
  PRIVATE PkgConfig::JANSSON PkgConfig::ZLIB PkgConfig::GLIB PkgConfig::SODIUM PkgConfig::HUNSPELL)
file(GLOB_RECURSE folders CONFIGURE_DEPENDS *.h *.def)
list(TRANSFORM folders REPLACE "/[^/]*$" "")
list(REMOVE_DUPLICATES folders)
target_include_directories(wf_intake_core PUBLIC ${folders})
target_include_directories(wf_intake_core PUBLIC ${CMAKE_SOURCE_DIR}/common/domain/branding)
wf_program(endorse-intake LINKS wf_intake wf_program_main)
