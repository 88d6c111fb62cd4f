wf_library(wf_documents SOURCES wf_documents.c DEPENDS wf_seal PkgConfig::GLIB PRIVATE PkgConfig::SODIUM)
wf_library(wf_document_page SOURCES wf_document_page.c DEPENDS wf_documents wf_page PRIVATE PkgConfig::SODIUM)
