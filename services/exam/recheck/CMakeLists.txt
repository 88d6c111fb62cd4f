# The second implementation of an exam's result: jansson, the limit of criteria, and nothing of services/exam.
wf_library(exam_recheck PRIVATE wf_base PkgConfig::JANSSON)
