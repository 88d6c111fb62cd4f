wf_library(wf_exam_import DEPENDS wf_import wf_forms wf_office_files PRIVATE PkgConfig::ZLIB m)
target_sources(wf_exam_import PRIVATE ../../migrations/exam_old_marks.c)
