# One foreign library an adapter; only main programs and tests may link these.
file(GLOB redis_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/redis_*.c)
wf_library(wf_redis_store SOURCES ${redis_sources} DEPENDS wf_port PRIVATE PkgConfig::HIREDIS PkgConfig::GLIB)
wf_library(wf_zmq_bus SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/zmq_bus.c ${CMAKE_CURRENT_SOURCE_DIR}/zmq_door.c
           ${CMAKE_CURRENT_SOURCE_DIR}/zmq_connections.c
           DEPENDS wf_port PRIVATE PkgConfig::ZMQ)
wf_library(wf_zmq_portal SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/zmq_portal.c DEPENDS wf_wire PRIVATE PkgConfig::ZMQ)
wf_library(wf_sys_clock SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/sys_clock.c DEPENDS wf_port)
