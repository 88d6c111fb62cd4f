set(cases ${CMAKE_CURRENT_SOURCE_DIR}/courier_cases.c)
wf_library(courier_cases SOURCES ${cases} DEPENDS case_table_kit PkgConfig::GLIB PRIVATE PkgConfig::CHECK)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/courier_bench*.c)
wf_library(
  courier_kit
  SOURCES ${sources}
  DEPENDS wf_kit wf_courier wf_people wf_sys_clock
  PRIVATE wf_policy_rules wf_curl_mailer wf_maildir wf_zmq_bus PkgConfig::JANSSON PkgConfig::CHECK)
target_compile_definitions(courier_kit PRIVATE WF_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
