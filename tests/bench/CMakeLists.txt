# The benchmarks behind deploy/bench.  They are built with the tests, so that they keep building.
file(GLOB bench_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_executable(endorse-bench EXCLUDE_FROM_ALL ${bench_sources})
target_link_libraries(
  endorse-bench PRIVATE wf_exam wf_intake_core wf_policy wf_deadline_day wf_kit wf_program_main wf_runtime wf_wire wf_redis_store wf_zmq_portal wf_port
                        PkgConfig::HIREDIS PkgConfig::JANSSON wf_instrument wf_warnings)
target_compile_definitions(endorse-bench PRIVATE WF_SOURCE_DIR="${CMAKE_SOURCE_DIR}")

# This one needs the whole of intake, and no server.
add_executable(bench-redaction redaction/main.c)
target_link_libraries(bench-redaction PRIVATE wf_intake wf_instrument wf_warnings)
target_compile_definitions(bench-redaction PRIVATE WF_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
set_target_properties(bench-redaction PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# The smallest store benchmark is also a test: it fails if an ended application takes more than 12 KB of Redis.
if(NOT WF_SANITIZE)
  set_target_properties(endorse-bench PROPERTIES EXCLUDE_FROM_ALL FALSE)
  add_test(NAME store_size_test COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/store.py 2000 --journals 20)
  set_tests_properties(store_size_test PROPERTIES LABELS integration TIMEOUT 900 ENVIRONMENT "${script_environment}")
  # It needs no installation.
  add_test(NAME width_rows_test COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/width.py --rows)
  set_tests_properties(width_rows_test PROPERTIES LABELS unit TIMEOUT 60)
  # No figure is judged: every chain must arrive once, with and without replicas.
  add_test(NAME bench_path_runs COMMAND endorse-bench path 2000)
  set_tests_properties(bench_path_runs PROPERTIES LABELS integration TIMEOUT 300)
endif()
