# The computing part of exam review, without any I/O of a service: adjudication, statistics, assignment.
file(GLOB computing CONFIGURE_DEPENDS assignment/*.c scoring/rule_*.c scoring/scores_*.c statistics/stats_*.c)
wf_library(
  wf_exam
  SOURCES ${computing}
  DEPENDS wf_rule_packs wf_base m
  PRIVATE wf_conf wf_table PkgConfig::GLIB PkgConfig::SODIUM PkgConfig::JANSSON)
target_include_directories(wf_exam PUBLIC assignment scoring statistics)

# The program: the decisions, pure; the shell around them.
file(GLOB cores CONFIGURE_DEPENDS exam_*_core.c */*_core.c)
wf_library(wf_exam_core SOURCES ${cores} DEPENDS wf_adjudicate_core wf_core)
target_include_directories(wf_exam_core PUBLIC office operator paper pool seat)
file(GLOB shell CONFIGURE_DEPENDS exam_*.c migrations/*.c office/*.c operator/*.c paper/*.c pool/*.c seat/*.c statistics/exam_*.c)
list(FILTER shell EXCLUDE REGEX "_core\\.c$")
wf_library(
  wf_exam_service
  SOURCES ${shell}
  DEPENDS wf_exam_core wf_exam wf_record wf_mirror wf_runtime wf_wire wf_port PkgConfig::JANSSON PRIVATE wf_conf wf_health wf_materials PkgConfig::SODIUM)
# The second implementation of the result; without its agreement nothing is released.
add_subdirectory(recheck)
wf_program(endorse-exam LINKS wf_exam_service PkgConfig::GLIB exam_recheck wf_program_main)
