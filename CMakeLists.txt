# Endorse: the service behind a professional endorsement.  README.md says how to run and test it;
# `cmake -C deploy/cmake/preset-<name>.cmake` chooses release (the default), debug, asan or tsan.
cmake_minimum_required(VERSION 4.4)
if(NOT CMAKE_BUILD_TYPE AND NOT DEFINED CMAKE_C_FLAGS_RELEASE)
  include(deploy/cmake/preset-release.cmake)
endif()
project(endorse VERSION 0.9.0 LANGUAGES C)

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/deploy/cmake)
include(CTest)
include(EndorseBuild)
include(EndorseDependencies)

add_subdirectory(proto)
add_subdirectory(common)
add_subdirectory(services)
if(BUILD_TESTING AND CHECK_FOUND)
  add_subdirectory(tests)
elseif(BUILD_TESTING)
  set(no_check "The tests are not built, because the library Check is missing. Install the group `test` of deploy/packages \
and run cmake again, or run deploy/test, which does both.")
  message(WARNING "${no_check}")
  # ctest reads this file, and would otherwise succeed with no test.
  file(CONFIGURE OUTPUT no_check.cmake CONTENT "message(FATAL_ERROR \"${no_check}\")\n")
  set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${CMAKE_BINARY_DIR}/no_check.cmake)
endif()
include(EndorseInstall)
