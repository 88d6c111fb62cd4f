foreach(folder account branding bulk documents ethics forms held import names people policy)
  add_subdirectory(${folder})
endforeach()
