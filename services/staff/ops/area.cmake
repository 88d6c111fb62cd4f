add_subdirectory(ops/history)
list(FILTER sources EXCLUDE REGEX "/ops/history/")
list(APPEND staff_libraries wf_health wf_history wf_mail)
