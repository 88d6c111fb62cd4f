# The decisions, pure; the shell around them; the program.
wf_library(
  standing_core
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/standing_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_audit_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_cycle_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_hours_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_registry.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_ways_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_days_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_facts_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_import_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_late_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_mend_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_needs_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_return_core.c
  DEPENDS wf_core wf_policy)
wf_library(
  wf_renewal
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/standing_codec.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_fields.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_json.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_plan.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_judgement.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_service.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_letters.c
          ${CMAKE_CURRENT_SOURCE_DIR}/standing_words.c
  DEPENDS standing_core wf_record wf_wire wf_port wf_runtime
  PRIVATE PkgConfig::JANSSON)
wf_program(endorse-renewal LINKS wf_renewal wf_program_main)
