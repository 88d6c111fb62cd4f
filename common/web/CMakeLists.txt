foreach(folder template http language page encoding)
  add_subdirectory(${folder})
endforeach()
