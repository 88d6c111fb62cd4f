list(APPEND staff_libraries wf_check)
