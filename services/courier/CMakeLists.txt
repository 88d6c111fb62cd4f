# The decisions, pure; the shell around them; the program.
wf_library(
  wf_courier_core
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/effect_core.c ${CMAKE_CURRENT_SOURCE_DIR}/endpoint_core.c
  DEPENDS wf_core)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/(main|[a-z]+_core)\\.c$")
wf_library(
  wf_courier
  SOURCES ${sources}
  DEPENDS wf_courier_core wf_record wf_ethics wf_policy wf_runtime wf_people
  PRIVATE wf_conf PkgConfig::GLIB PkgConfig::JANSSON)
wf_program(endorse-courier LINKS wf_courier wf_program_main wf_redis_store wf_curl wf_maildir)
