# A folder for each audience, with its routes, templates, and texts.
file(GLOB templates CONFIGURE_DEPENDS templates/* */templates/* ${CMAKE_SOURCE_DIR}/common/web/assets/*)
file(GLOB rating_parts CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/common/domain/forms/form_*.html)
list(APPEND templates ${rating_parts})

# The documentation for portals is made from the tables and embedded with the templates.
set(root ${CMAKE_SOURCE_DIR})
file(GLOB described CONFIGURE_DEPENDS
  ${root}/proto/docs/*.* ${root}/proto/endorse/v1/* ${root}/common/base/wf_address.h ${root}/common/wire/wf_fields.h
  ${root}/services/intake/*/*.def ${root}/services/intake/*/*/*.def ${root}/services/renewal/*.def gateway_routes.def
  ${root}/services/staff/*/*_forms.def)
set(documents openapi.json asyncapi.json)
foreach(page start exam guide requests events outcomes objects reasons)
  list(APPEND documents docs_${page}.html)
endforeach()
list(TRANSFORM documents PREPEND ${CMAKE_CURRENT_BINARY_DIR}/)
find_program(SYSTEM_PYTHON python3 HINTS /usr/bin REQUIRED)
add_custom_command(
  OUTPUT ${documents}
  DEPENDS ${described}
  COMMAND ${SYSTEM_PYTHON} -B ${root}/proto/docs/make.py ${CMAKE_CURRENT_BINARY_DIR}
  VERBATIM)
list(APPEND templates ${documents} ${root}/proto/endorse/v1/door.proto ${root}/proto/endorse/v1/events.proto
  ${root}/deploy/examples/portal/outbox.py ${root}/deploy/examples/portal/receiver.py
  ${root}/common/domain/own_data/held.html ${root}/common/web/encoding/encoding.html)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
list(FILTER sources EXCLUDE REGEX "/main\\.c$")
wf_library(wf_gateway SOURCES ${sources}
  DEPENDS wf_document_page wf_materials wf_health wf_hours_form wf_own_data_page wf_page_encoding wf_branding wf_locale_choice wf_import wf_mirror wf_names wf_people wf_policy wf_runtime
  PRIVATE wf_mail PkgConfig::GLIB PkgConfig::QRENCODE PkgConfig::SODIUM)
target_include_directories(wf_gateway PUBLIC apply ops pay portal rate registry renew sandbox)
wf_embed(wf_gateway gateway_assets ${templates} ${root}/common/domain/ethics/ethics.css
  ${root}/common/domain/forms/competency_areas.html)
wf_program(endorse-gateway LINKS wf_gateway wf_policy_rules wf_program_main wf_redis_store)
