list(APPEND staff_libraries wf_names wf_table)
