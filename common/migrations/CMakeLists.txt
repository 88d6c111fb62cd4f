wf_library(wf_record_words SOURCES record_words.c DEPENDS wf_record)
target_sources(wf_people PRIVATE personal_encodings.c)
