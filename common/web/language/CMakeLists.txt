# The files of es/ become one gettext catalog inside the programs.
find_program(MSGCAT msgcat REQUIRED)
find_program(MSGFMT msgfmt REQUIRED)
file(GLOB spanish CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/es/*.po)
add_custom_command(
  OUTPUT es.mo
  DEPENDS ${spanish}
  COMMAND ${MSGCAT} --use-first -o es.po ${spanish}
  COMMAND ${MSGFMT} --no-hash --endianness=little -o es.mo es.po
  VERBATIM)
wf_library(wf_language DEPENDS wf_base PRIVATE wf_template PkgConfig::GLIB)
wf_embed(wf_language language_assets ${CMAKE_CURRENT_BINARY_DIR}/es.mo)
