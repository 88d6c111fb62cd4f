# endorse-intake without its redactor, for the positive control of exam_canary_test.py.  Nothing of it is in bin/ or in the target
# `programs`: what is shipped cannot be switched.
add_executable(intake-without-redactor ${CMAKE_SOURCE_DIR}/services/intake/main.c redactor_off.c)
target_link_libraries(intake-without-redactor PRIVATE wf_intake wf_program_main wf_instrument wf_warnings)
target_link_options(intake-without-redactor PRIVATE -Wl,--wrap=redact)
set_target_properties(intake-without-redactor PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# endorse-exam with a second implementation that is wrong, for exam_recheck_test.py.
add_executable(exam-with-wrong-recheck ${CMAKE_SOURCE_DIR}/services/exam/main.c recheck_other.c)
target_link_libraries(exam-with-wrong-recheck PRIVATE wf_exam_service exam_recheck wf_program_main wf_instrument wf_warnings)
target_link_options(exam-with-wrong-recheck PRIVATE -Wl,--wrap=recheck)
set_target_properties(exam-with-wrong-recheck PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
