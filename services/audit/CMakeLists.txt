add_subdirectory(journals)
# The copy itself, which endorsectl reads too.
file(GLOB copy CONFIGURE_DEPENDS copy/*.c damage/*.c)
wf_library(audit_copy SOURCES ${copy} DEPENDS wf_wire wf_runtime PRIVATE PkgConfig::SODIUM)
target_include_directories(audit_copy PUBLIC copy damage)
# The comparison, pure; the program around it.
wf_library(audit_core SOURCES follow/audit_compare_core.c DEPENDS wf_core)
target_include_directories(audit_core PUBLIC follow)
file(GLOB shell CONFIGURE_DEPENDS audit*.c follow/*.c index/*.c trim/*.c)
list(FILTER shell EXCLUDE REGEX "_core\\.c$")
wf_library(
  wf_audit
  SOURCES ${shell}
  DEPENDS audit_copy audit_core wf_journals wf_runtime
  PRIVATE PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::SQLITE)
target_include_directories(wf_audit PUBLIC index trim)
wf_program(endorse-audit LINKS wf_audit wf_program_main wf_redis_journals)
