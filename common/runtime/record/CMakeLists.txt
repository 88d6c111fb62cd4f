# Plain structs <-> stored fields, by tables of their members.
wf_library(wf_record DEPENDS wf_base wf_port PRIVATE PkgConfig::ZLIB)
