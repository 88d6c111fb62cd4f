# Every *_test.c below a layer's folder is a test of that label; a file states what it links in its
# first lines: `/* links: wf_base wf_wire */`.
foreach(label unit table property codec conformance sim regress)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${label}/*_test.c)
  foreach(source ${sources})
    file(STRINGS ${source} links LIMIT_COUNT 1 REGEX "links: ")
    string(REGEX REPLACE ".*links: ([a-z0-9_ ]*[a-z0-9_]).*" "\\1" links "${links}")
    separate_arguments(links)
    wf_test(${source} LABEL ${label} LINKS ${links})
  endforeach()
  # A *_test.py there tests the Python of deploy/, which a sanitizer does not change.
  if(NOT WF_SANITIZE)
    file(GLOB scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${label}/*_test.py)
    foreach(script ${scripts})
      get_filename_component(name ${script} NAME_WE)
      add_test(NAME ${name} COMMAND /usr/bin/python3 -B ${script})
      set_tests_properties(${name} PROPERTIES LABELS ${label} ENVIRONMENT
                                              "PYTHONPATH=${CMAKE_SOURCE_DIR}/deploy/machines:${CMAKE_SOURCE_DIR}/deploy/backup")
    endforeach()
  endif()
endforeach()
# kit/, integration/, fault/, fuzz/, browser/ and bench/ say themselves how they are built and run.
foreach(folder kit integration fault fuzz browser bench)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
