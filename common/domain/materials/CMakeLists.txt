wf_library(wf_material SOURCES material_choice_core.c DEPENDS wf_base)
wf_library(wf_materials SOURCES material_book.c material_store.c DEPENDS wf_ethics wf_forms PRIVATE wf_conf wf_port wf_seal PkgConfig::GLIB)
