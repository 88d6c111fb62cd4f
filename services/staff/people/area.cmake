list(APPEND staff_libraries wf_branding wf_own_data_page wf_import wf_table)
# For the titles of letters; no code of the courier is linked.
set_source_files_properties(people/import_release.c people/person_story.c PROPERTIES INCLUDE_DIRECTORIES
                            ${CMAKE_SOURCE_DIR}/services/courier/letter)
