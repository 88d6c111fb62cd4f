# The decisions, pure; the shell around them; the program.
wf_library(
  wf_courier_core
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/effect_core.c ${CMAKE_CURRENT_SOURCE_DIR}/endpoint_core.c
  DEPENDS wf_core)
set(tables courier_assets courier_spanish_assets)
set(folders mail mail/es)
foreach(table folder IN ZIP_LISTS tables folders)
  file(GLOB letters CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/deploy/${folder}/*.txt)
  if(folder STREQUAL mail)
    list(APPEND letters ${CMAKE_CURRENT_SOURCE_DIR}/templates/letter.html)
  endif()
  set(data ${CMAKE_CURRENT_BINARY_DIR}/${table}_data.c)
  add_custom_command(
    OUTPUT ${data}
    DEPENDS ${letters} ${CMAKE_SOURCE_DIR}/deploy/cmake/embed.cmake
    COMMAND ${CMAKE_COMMAND} -DOUT=${data} -DTABLE=${table} "-DFILES=${letters}" -P
            ${CMAKE_SOURCE_DIR}/deploy/cmake/embed.cmake
    VERBATIM)
  list(APPEND assets ${data})
endforeach()
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/(main|[a-z]+_core)\\.c$")
wf_library(
  wf_courier
  SOURCES ${sources} ${assets}
  DEPENDS wf_courier_core wf_mail wf_record wf_ethics wf_branding wf_language wf_policy wf_runtime wf_people
  PRIVATE wf_conf wf_template PkgConfig::GLIB PkgConfig::JANSSON PkgConfig::SODIUM)
wf_program(endorse-courier LINKS wf_courier wf_policy_rules wf_program_main wf_redis_store wf_curl_mailer wf_maildir)
