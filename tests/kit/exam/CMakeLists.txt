# Papers, seats and the pool of endorse-exam together, without a runtime.
wf_library(exam_kit DEPENDS wf_exam_service exam_recheck wf_kit)
add_subdirectory(transitions)
