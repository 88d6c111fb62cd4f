wf_library(wf_history DEPENDS wf_health)
