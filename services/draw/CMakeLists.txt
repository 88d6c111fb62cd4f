wf_library(wf_draw DEPENDS PkgConfig::PANGO PkgConfig::JANSSON PRIVATE PkgConfig::PIXBUF PkgConfig::QRENCODE m)
wf_program(endorse-draw LINKS wf_draw)
target_compile_definitions(endorse-draw PRIVATE WF_VERSION="${PROJECT_VERSION}")
