foreach(folder account branding bulk ethics forms held import names people policy)
  add_subdirectory(${folder})
endforeach()
