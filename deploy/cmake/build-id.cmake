# Writes OUT, which defines wf_build_id: a digest of the sources that the file LIST names.  proto/SPEC.md, "Checkpoints".
file(STRINGS ${LIST} sources)
foreach(source ${sources})
  file(SHA256 ${source} digest)
  string(APPEND digests ${digest})
endforeach()
string(SHA256 digest ${digests})
string(SUBSTRING ${digest} 0 12 digest)
file(WRITE ${OUT} "const char wf_build_id[] = \"${digest}\";\n")
