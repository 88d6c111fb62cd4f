# cmake -DOUT=file.c -DTABLE=name -DFILES=a;b -P embed.cmake: files as bytes of a program, in a table that the header
# <name>.h declares.  A NUL follows each file.
set(rows "")
set(text "#include \"${TABLE}.h\"\n\n")
set(number 0)
foreach(file ${FILES})
  file(SHA256 ${file} digest) # so that a compiler's cache notices a change
  get_filename_component(name ${file} NAME)
  set(bytes ${TABLE}_${number})
  string(APPEND text "/* ${digest} */\nstatic const unsigned char ${bytes}[] = {\n#embed \"${file}\" suffix(,)\n0};\n")
  string(APPEND rows "    {\"${name}\", {${bytes}, sizeof ${bytes} - 1}},\n")
  math(EXPR number "${number} + 1")
endforeach()
string(APPEND text "const struct wf_asset ${TABLE}[] = {\n${rows}    {}};\n")
file(WRITE ${OUT} "${text}")
