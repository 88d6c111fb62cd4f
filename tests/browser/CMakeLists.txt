# Pages as files, for the browser checks (gateway_pages.py).
add_executable(sample_pages sample_pages.c)
target_link_libraries(sample_pages PRIVATE wf_gateway wf_instrument wf_warnings)
target_compile_definitions(sample_pages PRIVATE WF_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
set_target_properties(sample_pages PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
# A real browser drives the pages; tests/kit/browser.py says what it needs.
file(GLOB scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_test.py)
foreach(script ${scripts})
  get_filename_component(name ${script} NAME_WE)
  add_test(NAME ${name} COMMAND /usr/bin/python3 ${script})
  set_tests_properties(
    ${name} PROPERTIES LABELS browser COST 30 TIMEOUT 1800 SKIP_RETURN_CODE 77 ENVIRONMENT
                       "${script_environment};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/kit")
endforeach()
# The longest start first, so that none runs alone at the end.  The others still go before most of integration/.
set_tests_properties(gateway_pages_test applicant_journey_test desk_way_test operations_test staff_first_day_test
                     PROPERTIES COST 100)
# Its five variants take five minutes alone, and over thirty beside the deep analysis of `deploy/test --long`.
set_tests_properties(staff_first_day_test PROPERTIES TIMEOUT 7200)
wf_label_listed_tests(browser)
