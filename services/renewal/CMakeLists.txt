# The decisions, pure; the shell around them; the program.
file(GLOB_RECURSE cores CONFIGURE_DEPENDS *_core.c standing_registry.c)
file(GLOB_RECURSE shell CONFIGURE_DEPENDS standing_*.c)
list(REMOVE_ITEM shell ${cores})
wf_library(standing_core SOURCES ${cores} DEPENDS wf_core wf_ethics wf_policy)
target_include_directories(standing_core PUBLIC cycle fees figures letters migrations registry reports requirements views)
wf_library(
  wf_renewal
  SOURCES ${shell}
  DEPENDS standing_core wf_locale_choice wf_materials wf_record wf_renewal_hours wf_wire wf_port wf_mirror wf_runtime PkgConfig::GLIB
  PRIVATE wf_record_words PkgConfig::JANSSON)
wf_program(endorse-renewal LINKS wf_renewal wf_policy_rules wf_program_main)
