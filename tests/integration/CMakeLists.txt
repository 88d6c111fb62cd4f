# Real parts together.  C programs (*_test.c, as in the other layers) and Python ones (*_test.py),
# which may start servers and whole installations; what they need is named by deploy/packages.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_test.c)
foreach(source ${sources})
  file(STRINGS ${source} links LIMIT_COUNT 1 REGEX "links: ")
  string(REGEX REPLACE ".*links: ([a-z0-9_ ]*[a-z0-9_]).*" "\\1" links "${links}")
  separate_arguments(links)
  wf_test(${source} LABEL integration LINKS ${links})
endforeach()
# What is in long/ takes many minutes: a layer of its own, for `deploy/test --long`.
file(GLOB scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_test.py ${CMAKE_CURRENT_SOURCE_DIR}/long/*_test.py)
# Public data sets that are not part of the project: with a copy beside it or in ENDORSE_SHARED_DATA, more is tried.
set(data_sets "$ENV{ENDORSE_SHARED_DATA}")
if(NOT data_sets)
  set(data_sets ${CMAKE_SOURCE_DIR}/../shared/data)
endif()
execute_process(COMMAND unshare --net --pid --fork --mount-proc mount -t overlay -o lowerdir=/etc:/usr overlay /usr
                RESULT_VARIABLE cannot_isolate ERROR_QUIET)
if(cannot_isolate)
  wf_not_tried("because this user cannot make namespaces and overlays: postfix_*, dovecot_*")
  list(FILTER scripts EXCLUDE REGEX "/(postfix|dovecot)_[^/]*$")
endif()
foreach(script ${scripts})
  file(STRINGS ${script} wants_data_sets LIMIT_COUNT 1 REGEX "ENDORSE_SHARED_DATA")
  if(wants_data_sets AND NOT EXISTS ${data_sets})
    wf_not_tried("for want of its data sets: ${script}")
    continue()
  endif()
  get_filename_component(name ${script} NAME_WE)
  add_test(NAME ${name} COMMAND /usr/bin/python3 ${script})
  set(label integration)
  set(most_seconds 1200)
  if(script MATCHES "/long/[^/]*$")
    set(label long)
    set(most_seconds 3600)
  endif()
  set_tests_properties(
    ${name} PROPERTIES LABELS ${label} TIMEOUT ${most_seconds} SKIP_RETURN_CODE 77 ENVIRONMENT
                       "${script_environment};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/kit")
endforeach()
# The longest start first, so that none runs alone at the end.
set_tests_properties(upgrade_test import_test access_test every_form_test install_test status_test two_years_test erasure_words_test
                     portal_journey_test season_golden_test import_undo_golden_test released_format_4_test released_format_5_test
                     released_format_6_test released_format_7_test released_format_8_test exam_canary_test sanctions_test rights_test restart_test
                     webhooks_test PROPERTIES COST 100)
set_tests_properties(thirty_seeds_test earlier_faults_test machines_repair_test all_damage_test package_test
                     PROPERTIES COST 100 TIMEOUT 7200)
wf_label_listed_tests(integration)

add_library(blind_to_marks SHARED blind_to_marks.c)
target_include_directories(blind_to_marks SYSTEM PRIVATE ${GLIB_INCLUDE_DIRS})
target_link_libraries(blind_to_marks PRIVATE wf_warnings)
set_target_properties(blind_to_marks PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
