# Reads uploaded Word documents and zip archives, and writes spreadsheets.
wf_library(wf_office_files DEPENDS wf_table PRIVATE PkgConfig::GLIB PkgConfig::ZIP PkgConfig::EXPAT PkgConfig::XLSXWRITER)
