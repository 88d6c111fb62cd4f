# The decisions, pure; the shell around them; the program.
wf_library(
  wf_courier_core
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/effect_core.c ${CMAKE_CURRENT_SOURCE_DIR}/endpoint_core.c
  DEPENDS wf_core)
file(GLOB letters CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/deploy/mail/*.txt)
set(assets ${CMAKE_CURRENT_BINARY_DIR}/courier_assets_data.c)
add_custom_command(
  OUTPUT ${assets}
  DEPENDS ${letters} ${CMAKE_SOURCE_DIR}/deploy/cmake/embed.cmake
  COMMAND ${CMAKE_COMMAND} -DOUT=${assets} -DTABLE=courier_assets "-DFILES=${letters}" -P
          ${CMAKE_SOURCE_DIR}/deploy/cmake/embed.cmake
  VERBATIM)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/(main|[a-z]+_core)\\.c$")
wf_library(
  wf_courier
  SOURCES ${sources} ${assets}
  DEPENDS wf_courier_core wf_record wf_ethics wf_policy wf_runtime wf_people
  PRIVATE wf_conf wf_page PkgConfig::GLIB PkgConfig::JANSSON)
wf_program(endorse-courier LINKS wf_courier wf_program_main wf_redis_store wf_curl wf_maildir)
