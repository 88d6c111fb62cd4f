list(APPEND staff_libraries wf_document_page)
