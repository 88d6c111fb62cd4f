foreach(folder template http language)
  add_subdirectory(${folder})
endforeach()
