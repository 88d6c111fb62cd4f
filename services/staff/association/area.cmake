list(APPEND staff_libraries wf_branding wf_language)
