# Pages without a server: templates, their models, files inside programs.
set(pages ${CMAKE_CURRENT_SOURCE_DIR}/wf_template.c ${CMAKE_CURRENT_SOURCE_DIR}/wf_model.c ${CMAKE_CURRENT_SOURCE_DIR}/wf_asset.c)
wf_library(wf_page SOURCES ${pages} DEPENDS wf_base PkgConfig::JANSSON PRIVATE PkgConfig::GLIB)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(REMOVE_ITEM sources ${pages})
wf_library(wf_http SOURCES ${sources} DEPENDS wf_page wf_base PkgConfig::JANSSON PRIVATE PkgConfig::GLIB PkgConfig::ZLIB)
