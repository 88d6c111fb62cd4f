wf_library(wf_core DEPENDS wf_base)
