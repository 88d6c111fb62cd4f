list(APPEND staff_libraries wf_exam_import)
