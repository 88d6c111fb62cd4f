# The platform knows nothing of endorsements.  What does is in domain/, and in import/ for the front ends.
foreach(folder base base/conf base/core wire seal table mail runtime web domain import)
  add_subdirectory(${folder})
endforeach()
