foreach(folder account branding bulk check documents ethics forms hours_form own_data locale materials names people policy readers renewal_hours scoring)
  add_subdirectory(${folder})
endforeach()
