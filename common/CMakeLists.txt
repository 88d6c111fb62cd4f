# The platform knows nothing of endorsements.  What does is in domain/.
foreach(folder base base/conf base/core wire seal table mail runtime web domain)
  add_subdirectory(${folder})
endforeach()
