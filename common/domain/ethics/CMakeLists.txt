wf_library(wf_ethics DEPENDS wf_base wf_wire PRIVATE wf_conf)
