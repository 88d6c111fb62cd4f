list(APPEND staff_libraries wf_branding wf_import wf_language)
