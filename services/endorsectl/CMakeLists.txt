# What all commands share is here; each family of commands has a folder.
file(GLOB templates CONFIGURE_DEPENDS */templates/*)
list(APPEND templates ${CMAKE_SOURCE_DIR}/common/web/assets/style.css)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/main\\.c$")
wf_library(endorsectl_commands SOURCES ${sources} DEPENDS wf_health wf_own_data wf_template wf_import wf_mail wf_seal wf_port wf_redis_store wf_zmq_bus wf_zmq_portal wf_people wf_policy wf_exam
                   wf_account wf_materials wf_exam_service audit_copy
           PRIVATE wf_conf PkgConfig::JANSSON PkgConfig::SODIUM PkgConfig::GLIB)
target_include_directories(endorsectl_commands PUBLIC exam import people policy portals)
# For the tables that say why an entry does not count; no code of these programs is linked.
set_source_files_properties(ctl_judged.c PROPERTIES INCLUDE_DIRECTORIES
                            "${CMAKE_SOURCE_DIR}/services/intake/application/requirements;${CMAKE_SOURCE_DIR}/services/renewal")
# Likewise for the titles of letters.
set_source_files_properties(import/command_import_list.c PROPERTIES INCLUDE_DIRECTORIES ${CMAKE_SOURCE_DIR}/services/courier/letter)
wf_embed(endorsectl_commands ctl_assets ${templates})
wf_program(endorsectl LINKS endorsectl_commands)
