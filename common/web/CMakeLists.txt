foreach(folder template http language page)
  add_subdirectory(${folder})
endforeach()
