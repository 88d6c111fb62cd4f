wf_library(transitions_kit DEPENDS case_table_kit wf_core wf_base)
