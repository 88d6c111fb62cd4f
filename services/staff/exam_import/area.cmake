add_subdirectory(exam_import/upload)
list(FILTER sources EXCLUDE REGEX "/exam_import/upload/|/migrations/exam_")
list(APPEND staff_libraries wf_exam_import)
