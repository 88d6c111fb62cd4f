foreach(folder account branding bulk check documents ethics exam_import forms own_data import materials names outline people policy readers renewal_hours scoring)
  add_subdirectory(${folder})
endforeach()
