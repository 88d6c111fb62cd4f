# The kit is here and in office_files/.  Each other folder with sources, but migrations/, is an area (staff_areas.def), and
# its area.cmake may add libraries and files to embed.
add_subdirectory(office_files)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/main\\.c$|/office_files/")
file(GLOB additions CONFIGURE_DEPENDS */area.cmake)
foreach(addition ${additions})
  include(${addition})
endforeach()

file(GLOB own_templates CONFIGURE_DEPENDS templates/*)
file(GLOB area_templates CONFIGURE_DEPENDS */templates/* ${CMAKE_SOURCE_DIR}/common/domain/check/*.html)
set(templates ${own_templates} ${area_templates} ${staff_files} ${CMAKE_SOURCE_DIR}/common/web/assets/icon.svg
  ${CMAKE_SOURCE_DIR}/common/web/encoding/encoding.html
  ${CMAKE_SOURCE_DIR}/common/domain/own_data/held.html ${CMAKE_SOURCE_DIR}/common/domain/readers/reader_terms.html)
wf_library(
  wf_staff
  SOURCES ${sources}
  DEPENDS wf_account wf_bulk wf_hours_form wf_wire wf_port wf_page_encoding wf_policy wf_office_files PkgConfig::GLIB ${staff_libraries}
  PRIVATE PkgConfig::SODIUM)
wf_embed(wf_staff staff_assets ${templates})
wf_program(endorse-staff LINKS wf_staff wf_redis_store wf_policy_rules wf_program_main)
