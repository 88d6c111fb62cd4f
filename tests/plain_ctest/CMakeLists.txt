# A plain ctest, which chooses no tests by name or label, leaves out the long ones and ends with a summary.
get_property(long_tests GLOBAL PROPERTY wf_long_tests)
get_property(not_tried GLOBAL PROPERTY wf_not_tried)
list(LENGTH long_tests long_count)
file(CONFIGURE OUTPUT left_out.txt CONTENT "${not_tried}\
Left out: ${long_count} long tests (Disabled), which take hours. `deploy/test --long` runs them, and `ctest -R NAME` runs one.
Left out: the lint and the sanitizers. `deploy/test --all` runs them.
")

# ctest reads the first file when it has read all tests, and takes its own settings from the second.
file(CONFIGURE OUTPUT disable_long.cmake CONTENT [[
include("@CMAKE_CURRENT_SOURCE_DIR@/is_plain.cmake")
if(is_plain)
  set_tests_properties(@long_tests@ PROPERTIES DISABLED TRUE)
endif()
]] @ONLY)
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/disable_long.cmake)
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/CTestCustom.cmake CONTENT [[
include("@CMAKE_CURRENT_SOURCE_DIR@/is_plain.cmake")
if(is_plain)
  set(CTEST_CUSTOM_POST_TEST "\"@CMAKE_CURRENT_SOURCE_DIR@/summary\" \"@CMAKE_BINARY_DIR@\"")
endif()
]] @ONLY)
