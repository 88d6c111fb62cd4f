wf_library(wf_own_data SOURCES own_data_gather.c own_data_kinds.c own_data_words.c DEPENDS wf_documents wf_wire wf_policy PkgConfig::GLIB)
wf_library(wf_own_data_page SOURCES wf_own_data_page.c DEPENDS wf_own_data wf_page)
