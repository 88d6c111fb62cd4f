# Endorse: the service behind a professional endorsement.  README.md says how to run and test it;
# `cmake -C deploy/cmake/preset-<name>.cmake` chooses release, debug, asan or tsan.
cmake_minimum_required(VERSION 3.22)
project(endorse VERSION 0.7.0 LANGUAGES C)

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/deploy/cmake)
include(CTest)
include(EndorseBuild)
include(EndorseDependencies)

add_subdirectory(proto)
add_subdirectory(common)
add_subdirectory(services)
if(BUILD_TESTING AND CHECK_FOUND)
  add_subdirectory(tests)
endif()
include(EndorseInstall)
