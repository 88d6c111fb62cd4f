wf_library(wf_exam_import DEPENDS wf_import wf_forms PRIVATE PkgConfig::ZLIB m)
