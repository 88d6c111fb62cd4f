# The second implementation of an exam's result (SPEC.md): jansson, and nothing of services/exam.
wf_library(exam_recheck PRIVATE PkgConfig::JANSSON)
