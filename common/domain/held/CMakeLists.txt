wf_library(wf_held SOURCES held_gather.c held_words.c DEPENDS wf_documents wf_wire wf_policy PkgConfig::GLIB)
wf_library(wf_held_page SOURCES wf_held_page.c DEPENDS wf_held wf_page)
