wf_library(wf_reader_form SOURCES wf_reader_form.c DEPENDS wf_page)
