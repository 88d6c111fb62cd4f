# The decisions, pure; the shell around them; the program.
wf_library(
  ratings_core
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/ratings_core.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_marks_core.c
  DEPENDS wf_core wf_policy wf_forms)
wf_library(
  wf_reference
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/ratings_answers.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_codec.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_fields.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_page.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_plan.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_seal.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_service.c
          ${CMAKE_CURRENT_SOURCE_DIR}/ratings_words.c
          ${CMAKE_CURRENT_SOURCE_DIR}/wf_form_message.c
  DEPENDS ratings_core wf_materials wf_record wf_wire wf_port wf_runtime
  PRIVATE wf_record_words PkgConfig::JANSSON)
wf_program(endorse-reference LINKS wf_reference wf_policy_rules wf_program_main)
