foreach(folder account branding bulk documents ethics exam_import forms held import names people policy readers)
  add_subdirectory(${folder})
endforeach()
