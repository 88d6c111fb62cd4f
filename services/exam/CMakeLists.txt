# The computing part of exam review, without any I/O of a service: adjudication, statistics, assignment.
wf_library(wf_adjudicate_core SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/adjudicate_core.c)
file(GLOB computing CONFIGURE_DEPENDS
     ${CMAKE_CURRENT_SOURCE_DIR}/assignment*.c ${CMAKE_CURRENT_SOURCE_DIR}/rules_*.c
     ${CMAKE_CURRENT_SOURCE_DIR}/scores_*.c ${CMAKE_CURRENT_SOURCE_DIR}/stats_*.c)
wf_library(
  wf_exam
  SOURCES ${computing}
  DEPENDS wf_adjudicate_core wf_base m
  PRIVATE wf_conf wf_table PkgConfig::GLIB PkgConfig::SODIUM PkgConfig::JANSSON)

# The program: the decisions, pure; the shell around them.
file(GLOB cores CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/exam_*_core.c ${CMAKE_CURRENT_SOURCE_DIR}/*/*_core.c)
wf_library(wf_exam_core SOURCES ${cores} DEPENDS wf_adjudicate_core wf_core)
foreach(folder office operator paper pool seat)
  target_include_directories(wf_exam_core PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/${folder})
endforeach()
file(GLOB shell CONFIGURE_DEPENDS
     ${CMAKE_CURRENT_SOURCE_DIR}/exam_*.c ${CMAKE_CURRENT_SOURCE_DIR}/operator/*.c
     ${CMAKE_CURRENT_SOURCE_DIR}/paper/*.c ${CMAKE_CURRENT_SOURCE_DIR}/pool/*.c
     ${CMAKE_CURRENT_SOURCE_DIR}/seat/*.c ${CMAKE_CURRENT_SOURCE_DIR}/office/*.c)
list(FILTER shell EXCLUDE REGEX "_core\\.c$")
wf_library(
  wf_exam_service
  SOURCES ${shell}
  DEPENDS wf_exam_core wf_exam wf_record wf_mirror wf_runtime wf_wire wf_port PkgConfig::JANSSON PRIVATE wf_conf PkgConfig::SODIUM)
# The second implementation of the result (SPEC 7); without its agreement nothing is released.
add_subdirectory(recheck)
wf_program(endorse-exam LINKS wf_exam_service exam_recheck wf_program_main)
