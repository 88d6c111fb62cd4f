# The port for reading every program's journals, and its adapter, which only the main program and tests may link.
wf_library(wf_journals SOURCES wf_journals.c DEPENDS wf_port)
wf_library(wf_redis_journals SOURCES redis_journals.c DEPENDS wf_journals PRIVATE wf_redis_store PkgConfig::HIREDIS)
