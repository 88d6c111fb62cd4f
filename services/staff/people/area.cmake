list(APPEND staff_libraries wf_branding wf_held wf_import wf_table)
