file(GLOB sources CONFIGURE_DEPENDS *.c money/*.c typo/*.c)
wf_library(wf_base SOURCES ${sources} DEPENDS PkgConfig::JANSSON)
target_include_directories(wf_base PUBLIC money)
