wf_library(wf_hours_form DEPENDS wf_import wf_page)
