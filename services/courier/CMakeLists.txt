add_subdirectory(transport)
# The decisions, pure; the shell around them; the program.
file(GLOB cores CONFIGURE_DEPENDS */*_core.c)
wf_library(wf_courier_core SOURCES ${cores} DEPENDS wf_core)
target_include_directories(
  wf_courier_core PUBLIC bounce cards delivery letter letter/templates outdated rate_limit relay test_email timeline undelivered webhook)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.c)
list(FILTER sources EXCLUDE REGEX "/(main|[a-z_]+_core)\\.c$|/transport/")
wf_library(
  wf_courier
  SOURCES ${sources}
  DEPENDS wf_courier_core wf_http_client wf_mailbox wf_record wf_materials wf_branding wf_locale_choice wf_policy wf_runtime wf_people
  PRIVATE wf_conf wf_template PkgConfig::GLIB PkgConfig::JANSSON PkgConfig::SODIUM)
file(GLOB letters CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/deploy/mail/*.txt letter/templates/letter.html)
file(GLOB spanish CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/deploy/mail/es/*.txt)
wf_embed(wf_courier courier_assets ${letters})
wf_embed(wf_courier courier_spanish_assets ${spanish})
wf_program(endorse-courier LINKS wf_courier wf_policy_rules wf_program_main wf_redis_store wf_curl_mailer wf_maildir wf_mailbox_adapters)
