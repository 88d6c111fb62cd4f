# As Debian builds the package.  CMake's own -O3 takes a quarter longer to compile.
set(CMAKE_C_FLAGS_RELEASE "-O2 -DNDEBUG" CACHE STRING "")
set(CMAKE_BUILD_TYPE Release CACHE STRING "")
set(WF_SANITIZE "" CACHE STRING "")
set(WF_LIGHT "-O1" CACHE STRING "")
