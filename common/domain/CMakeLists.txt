foreach(folder account branding ethics forms held import names people policy)
  add_subdirectory(${folder})
endforeach()
