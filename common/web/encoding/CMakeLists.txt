# The question about an uploaded text file's encoding.
wf_library(wf_page_encoding DEPENDS wf_page wf_table)
