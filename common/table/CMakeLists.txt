# Files of rows, as people save them.
wf_library(wf_table DEPENDS wf_base PRIVATE PkgConfig::GLIB PkgConfig::ZIP PkgConfig::EXPAT)
