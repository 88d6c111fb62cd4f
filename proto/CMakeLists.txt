# The generated protobuf-c code lives in the build folder; one command for all files, so that an
# import is never out of step.
set(generated ${CMAKE_CURRENT_BINARY_DIR}/gen)
set(names archive envelope door events internal exam face journal ops staff)
# The code is made from copies that ask for `const char *`.  In the originals, every portal would need that option's import.
set(copies ${CMAKE_CURRENT_BINARY_DIR}/copies)
set(const_strings "import \"protobuf-c/protobuf-c.proto\"; option (pb_c_file).const_strings = true;")
pkg_get_variable(protobuf_c_includes libprotobuf-c includedir)
set(sources "")
set(protos "")
foreach(name ${names})
  list(APPEND sources ${generated}/endorse/v1/${name}.pb-c.c)
  list(APPEND headers ${generated}/endorse/v1/${name}.pb-c.h)
  list(APPEND protos ${copies}/endorse/v1/${name}.proto)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS endorse/v1/${name}.proto)
  file(READ endorse/v1/${name}.proto original)
  file(CONFIGURE OUTPUT ${copies}/endorse/v1/${name}.proto CONTENT "@original@@const_strings@\n" @ONLY)
endforeach()
file(MAKE_DIRECTORY ${generated})
add_custom_command(
  OUTPUT ${sources} ${headers}
  DEPENDS ${protos}
  COMMAND ${PROTOC_C} -I${copies} -I${protobuf_c_includes} --c_out=${generated} ${protos}
  VERBATIM)
add_library(endorse_proto STATIC ${sources})
target_compile_options(endorse_proto PRIVATE ${WF_LIGHT}) # tables, and calls of the library
# SYSTEM keeps the project's warnings out of generated code; the source folder carries messages.def.
target_include_directories(endorse_proto SYSTEM PUBLIC ${generated})
target_include_directories(endorse_proto PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(endorse_proto PUBLIC PkgConfig::PROTOBUF_C PRIVATE wf_instrument)
