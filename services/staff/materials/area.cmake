add_subdirectory(materials/outline)
list(FILTER sources EXCLUDE REGEX "/materials/outline/")
list(APPEND staff_libraries wf_branding wf_materials wf_outline)
# A preview uses the templates of the pages that applicants, raters, and readers get.
foreach(folder ethics forms)
  file(GLOB parts CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/common/domain/${folder}/*.html ${CMAKE_SOURCE_DIR}/common/domain/${folder}/*.css)
  list(APPEND staff_files ${parts})
endforeach()
