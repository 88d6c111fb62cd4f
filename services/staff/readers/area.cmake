list(APPEND staff_libraries wf_reader_form)
