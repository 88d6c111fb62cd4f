foreach(folder account branding bulk documents ethics forms held import names people policy readers)
  add_subdirectory(${folder})
endforeach()
