# The decisions, pure; the shell around them with the pages; the program.
wf_library(
  desk_core
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/desk_seat_core.c ${CMAKE_CURRENT_SOURCE_DIR}/desk_reader_core.c
  DEPENDS wf_core wf_forms)
file(GLOB templates CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/templates/* ${CMAKE_SOURCE_DIR}/common/domain/check/*.html)
list(APPEND templates ${CMAKE_SOURCE_DIR}/common/web/assets/style.css
     ${CMAKE_SOURCE_DIR}/common/web/assets/icon.svg ${CMAKE_SOURCE_DIR}/common/web/assets/autosave.js
     ${CMAKE_SOURCE_DIR}/common/domain/readers/reader_terms.html ${CMAKE_SOURCE_DIR}/common/domain/own_data/held.html
     ${CMAKE_SOURCE_DIR}/common/domain/forms/exam_criterion.html ${CMAKE_SOURCE_DIR}/common/domain/forms/exam_vignette.html)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/(main|[a-z]+_core)\\.c$")
wf_library(
  wf_desk
  SOURCES ${sources}
  DEPENDS desk_core wf_check wf_materials wf_record wf_wire wf_port wf_page
  PRIVATE wf_names wf_own_data_page wf_policy wf_reader_form wf_record_words PkgConfig::SODIUM PkgConfig::GLIB)
wf_embed(wf_desk desk_assets ${templates})
wf_program(endorse-desk LINKS wf_desk wf_program_main)
