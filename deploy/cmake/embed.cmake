# cmake -DOUT=file.c -DTABLE=name -DFILES=a;b -P embed.cmake: files as bytes of a program, in a table that the header
# <name>.h declares.  The assembler reads each file, and a NUL follows it.
set(rows "")
set(text "#include \"${TABLE}.h\"\n\n")
set(number 0)
foreach(file ${FILES})
  file(SIZE ${file} size)
  file(SHA256 ${file} digest) # so that a compiler's cache notices a change
  get_filename_component(name ${file} NAME)
  set(bytes ${TABLE}_${number})
  string(APPEND text "extern const unsigned char ${bytes}[] __attribute__((visibility(\"hidden\")));\n"
         "__asm__(\".pushsection .rodata; .balign 8; ${bytes}: .incbin \\\"${file}\\\"; .byte 0; .popsection /* ${digest} */\");\n")
  string(APPEND rows "    {\"${name}\", {${bytes}, ${size}}},\n")
  math(EXPR number "${number} + 1")
endforeach()
string(APPEND text "const struct wf_asset ${TABLE}[] = {\n${rows}    {0, {0, 0}}};\n")
file(WRITE ${OUT} "${text}")
