# How every target of the project is built: language, warnings, sanitizers, and the helpers
# wf_library, wf_embed, wf_program, and wf_test.
if(CMAKE_C_COMPILER_ID STREQUAL GNU AND CMAKE_C_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "Endorse needs GCC 16 or later, and ${CMAKE_C_COMPILER} is ${CMAKE_C_COMPILER_VERSION}. "
                      "Delete ${CMAKE_BINARY_DIR}, and see deploy/toolchain --help.")
endif()
set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

# Our headers are included in quotes.  With -I, each system header would first be looked for in fifty folders of ours.
set(CMAKE_INCLUDE_FLAG_C "-iquote ")

# A thin archive only lists its objects.
set(CMAKE_C_CREATE_STATIC_LIBRARY "rm -f <TARGET>" "<CMAKE_AR> qcsT <TARGET> <OBJECTS>")

set(WF_SANITIZE "" CACHE STRING "empty, address,undefined or thread")
option(WF_WERROR "warnings stop the build; off for packages, whose compiler may be newer" ON)
option(WF_FUZZ "build the libFuzzer harnesses (clang only)" OFF)

set(WF_LIGHT "" CACHE STRING "compiler options for code that spends its time in libraries; empty: those of all code")

find_program(MOLD mold)

add_library(wf_instrument INTERFACE) # reaches generated code too
# A plain if(): the comma in "address,undefined" breaks a generator expression.
if(WF_SANITIZE)
  target_compile_options(wf_instrument INTERFACE -fsanitize=${WF_SANITIZE} -fno-omit-frame-pointer
                                                 -fno-sanitize-recover=all)
  target_link_options(wf_instrument INTERFACE -fsanitize=${WF_SANITIZE})
endif()

if(WF_FUZZ)
  target_compile_options(wf_instrument INTERFACE -fsanitize=fuzzer-no-link) # coverage for the fuzzer
endif()

add_library(wf_warnings INTERFACE) # our own code only
target_compile_options(
  wf_warnings
  INTERFACE -Wall -Wextra $<$<BOOL:${WF_WERROR}>:-Werror> -Wshadow -Wformat=2 -Wconversion -Wstrict-prototypes
            -Wmissing-prototypes -Wswitch-enum -Wvla -Wundef -Wwrite-strings
            -fstack-protector-strong)
if(CMAKE_C_COMPILER_ID MATCHES Clang)
  target_compile_options(wf_warnings INTERFACE -Wno-string-conversion) # WF_ASSERT(!"a sentence")
else()
  # Without this, an initializer clears only the member of a union that it names, and our states are compared as bytes.
  target_compile_options(wf_instrument INTERFACE -fzero-init-padding-bits=all)
endif()
# Some libraries ask for large files and threads.  All files get them, because precompiled headers fit only the same options.
target_compile_definitions(wf_warnings INTERFACE _GNU_SOURCE _FILE_OFFSET_BITS=64 _LARGEFILE64_SOURCE)
target_compile_options(wf_warnings INTERFACE -pthread)

# Reading the large headers would take a third of the build, so gcc reads them once.  ccache could keep nothing that was
# compiled with them.  Behind -Wp, the option does not make clang-tidy open gcc's file.
if(CMAKE_C_COMPILER_LAUNCHER OR NOT CMAKE_C_COMPILER_ID STREQUAL GNU)
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()
set(CMAKE_C_COMPILE_OPTIONS_USE_PCH -Wp,-include,<PCH_HEADER>)
set(wf_options_full "")
set(wf_options_light ${WF_LIGHT})
set(wf_options_none -O0)

# wf_optimize(target full|light|none): the options of that level, and the headers that were precompiled with them.
function(wf_optimize name level)
  set(headers wf_headers_${level})
  if(NOT TARGET ${headers})
    file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/headers.c CONTENT "")
    add_library(${headers} OBJECT EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/headers.c)
    target_compile_options(${headers} PRIVATE ${wf_options_${level}})
    target_precompile_headers(${headers} PRIVATE ${CMAKE_SOURCE_DIR}/deploy/cmake/precompiled.h)
    target_include_directories(${headers} SYSTEM PRIVATE ${CMAKE_SOURCE_DIR}/deploy/cmake)
    target_link_libraries(${headers} PRIVATE endorse_proto PkgConfig::GLIB PkgConfig::JANSSON PkgConfig::SODIUM wf_instrument wf_warnings)
  endif()
  target_compile_options(${name} PRIVATE ${wf_options_${level}})
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${name} REUSE_FROM ${headers})
  endif()
endfunction()

# wf_library(name [DEPENDS public...] [PRIVATE private...]): every .c of the folder; headers of the
# folder are visible to whoever links it, and to nobody else: a wrong include does not compile.
function(wf_library name)
  cmake_parse_arguments(A "" "" "DEPENDS;PRIVATE;SOURCES" ${ARGN})
  if(NOT A_SOURCES)
    file(GLOB A_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
    list(FILTER A_SOURCES EXCLUDE REGEX "/main\\.c$")
  endif()
  if(A_SOURCES)
    add_library(${name} STATIC ${A_SOURCES})
    target_include_directories(${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(${name} PUBLIC ${A_DEPENDS} PRIVATE ${A_PRIVATE} wf_instrument wf_warnings)
    file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
    # Of a service or an import, only the cores and the search for exam readers compute enough to pay for full optimization.
    if(folder MATCHES "^(services|tests|common/import)" AND NOT name MATCHES "_core$|^wf_exam$")
      wf_optimize(${name} light)
    else()
      wf_optimize(${name} full)
    endif()
  else() # headers only
    add_library(${name} INTERFACE)
    target_include_directories(${name} INTERFACE ${CMAKE_CURRENT_SOURCE_DIR})
    target_link_libraries(${name} INTERFACE ${A_DEPENDS})
  endif()
endfunction()

# wf_embed(library table files...): the files become `const struct wf_asset <table>[]` of the library, which
# "<table>.h" declares.
function(wf_embed library table)
  set(made ${CMAKE_CURRENT_BINARY_DIR}/embedded/${table})
  set(script ${CMAKE_SOURCE_DIR}/deploy/cmake/embed.cmake)
  file(CONFIGURE OUTPUT ${made}.h CONTENT "#include \"wf_asset.h\"\n\nextern const struct wf_asset ${table}[];\n")
  add_custom_command(
    OUTPUT ${made}.c
    DEPENDS ${ARGN} ${script}
    COMMAND ${CMAKE_COMMAND} -DOUT=${made}.c -DTABLE=${table} "-DFILES=${ARGN}" -P ${script}
    VERBATIM)
  target_sources(${library} PRIVATE ${made}.c)
  target_include_directories(${library} PUBLIC ${CMAKE_CURRENT_BINARY_DIR}/embedded)
endfunction()

add_custom_target(programs) # what deploy/run needs, and no test

# wf_program(name LINKS libs...): main.c of the folder becomes build/bin/<name>.
function(wf_program name)
  cmake_parse_arguments(A "" "" "LINKS" ${ARGN})
  add_executable(${name} ${CMAKE_CURRENT_SOURCE_DIR}/main.c)
  target_link_libraries(${name} PRIVATE ${A_LINKS} wf_instrument wf_warnings)
  add_dependencies(programs ${name})
endfunction()

# wf_test(file.c LABEL label [LINKS libs...]): one Check program, one CTest entry of the same name.
function(wf_test source)
  cmake_parse_arguments(A "" "LABEL" "LINKS" ${ARGN})
  get_filename_component(name ${source} NAME_WE)
  add_executable(${name} ${source})
  if(NOT TARGET ${A_LABEL}_tests)
    add_custom_target(${A_LABEL}_tests) # what one layer needs
  endif()
  add_dependencies(${A_LABEL}_tests ${name})
  # Most tests run for less time than it takes to optimize and link them.
  if(A_LABEL MATCHES "property|sim")
    wf_optimize(${name} light)
  else()
    wf_optimize(${name} none)
  endif()
  if(MOLD)
    target_link_options(${name} PRIVATE -fuse-ld=mold)
  endif()
  target_link_libraries(${name} PRIVATE ${A_LINKS} check_main wf_instrument wf_warnings)
  target_compile_definitions(${name} PRIVATE WF_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  add_test(NAME ${name} COMMAND ${name} WORKING_DIRECTORY ${CMAKE_BINARY_DIR})
  # Time limits only end a test that hangs, so they leave room for a busy machine.
  set(environment "CK_TIMEOUT_MULTIPLIER=30" "UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1"
                  "TSAN_OPTIONS=ignore_noninstrumented_modules=1" "G_SLICE=always-malloc")
  # Sanitizers are many times slower, and what they look for shows in a part of the random walks.
  set(fewer 1)
  if(WF_SANITIZE)
    set(fewer 4)
  endif()
  target_compile_definitions(${name} PRIVATE WF_FEWER=${fewer})
  if(WF_SANITIZE)
    list(APPEND environment "CK_FORK=no") # leaks must not be blurred by a forked parent's memory
  endif()
  set_tests_properties(${name} PROPERTIES LABELS ${A_LABEL} TIMEOUT 900 ENVIRONMENT "${environment}")
endfunction()
