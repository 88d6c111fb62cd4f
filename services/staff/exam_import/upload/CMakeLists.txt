wf_library(wf_exam_import DEPENDS wf_import wf_forms wf_office_files PRIVATE PkgConfig::ZLIB m)
