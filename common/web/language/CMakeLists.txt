# The files of es/ become one gettext catalog inside the programs.
find_program(MSGCAT msgcat REQUIRED)
find_program(MSGFMT msgfmt REQUIRED)
file(GLOB spanish CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/es/*.po)
set(assets ${CMAKE_CURRENT_BINARY_DIR}/language_assets_data.c)
add_custom_command(
  OUTPUT ${assets}
  DEPENDS ${spanish} ${CMAKE_SOURCE_DIR}/deploy/cmake/embed.cmake
  COMMAND ${MSGCAT} --use-first -o es.po ${spanish}
  COMMAND ${MSGFMT} --no-hash --endianness=little -o es.mo es.po
  COMMAND ${CMAKE_COMMAND} -DOUT=${assets} -DTABLE=language_assets -DFILES=es.mo -P ${CMAKE_SOURCE_DIR}/deploy/cmake/embed.cmake
  VERBATIM)
wf_library(wf_language SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/wf_language.c ${assets}
  DEPENDS wf_policy PRIVATE wf_template PkgConfig::GLIB)
