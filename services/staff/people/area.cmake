list(APPEND staff_libraries wf_face wf_held wf_import wf_table)
