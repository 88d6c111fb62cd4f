# The guide and the pages that it links to become templates, which are embedded with the guide's pictures.
set(help_pages deploy/manual/coordinators.md deploy/manual/glossary.md)
foreach(page account books identity leaving switching transfers undo)
  list(APPEND help_pages deploy/manual/help/${page}.md)
endforeach()
list(TRANSFORM help_pages PREPEND ${CMAKE_SOURCE_DIR}/)
list(TRANSFORM help_pages REPLACE ".*/(.*)[.]md" "${CMAKE_CURRENT_BINARY_DIR}/help_\\1.html" OUTPUT_VARIABLE help_templates)
file(GLOB help_pictures CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/deploy/pictures/guide/*.webp)
find_program(SYSTEM_PYTHON python3 HINTS /usr/bin REQUIRED)
add_custom_command(
  OUTPUT ${help_templates}
  DEPENDS ${help_pages} ${CMAKE_SOURCE_DIR}/proto/docs/make_help.py ${CMAKE_SOURCE_DIR}/proto/docs/pages.py
  COMMAND ${SYSTEM_PYTHON} -B ${CMAKE_SOURCE_DIR}/proto/docs/make_help.py ${CMAKE_CURRENT_BINARY_DIR} ${help_pages}
  VERBATIM)
list(APPEND staff_files ${help_templates} ${help_pictures})
