# cmake -DOUT=file.c -DTABLE=name -DFILES=a;b -P embed.cmake: files as bytes of a program, in a table that the header
# <name>.h declares.
set(rows "")
set(text "#include \"${TABLE}.h\"\n\n")
set(number 0)
foreach(file ${FILES})
  file(READ ${file} hex HEX)
  get_filename_component(name ${file} NAME)
  string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${hex}") # a string compiles much faster than a list of numbers
  string(APPEND text "static const unsigned char bytes_${number}[] = \"${bytes}\";\n")
  string(APPEND rows "    {\"${name}\", {bytes_${number}, sizeof bytes_${number} - 1}},\n")
  math(EXPR number "${number} + 1")
endforeach()
string(APPEND text "const struct wf_asset ${TABLE}[] = {\n${rows}    {0, {0, 0}}};\n")
file(WRITE ${OUT} "${text}")
