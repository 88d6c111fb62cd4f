# Each tier is a library that sees the headers of its own folder and of the tiers below it, and no others.  Its
# decisions (*_core.c) are a second library, which is pure and sees no runtime.
file(STRINGS kit/intake_tiers.def tiers REGEX "^INTAKE_TIER")
list(TRANSFORM tiers REPLACE ".*\\((.*)\\).*" "\\1")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS kit/intake_tiers.def)
set(libraries PkgConfig::JANSSON PkgConfig::ZLIB PkgConfig::GLIB PkgConfig::SODIUM PkgConfig::HUNSPELL)
set(cores_below wf_account wf_core wf_ethics wf_forms wf_policy)
set(below wf_record wf_branding wf_check wf_documents wf_language wf_materials wf_policy_rules wf_renewal_hours wf_runtime wf_wire wf_port wf_people wf_names wf_mirror)
set(visible ${CMAKE_SOURCE_DIR}/common/domain/branding)
foreach(tier kit ${tiers})
  file(GLOB_RECURSE folders CONFIGURE_DEPENDS ${tier}/*.h ${tier}/*.def)
  file(GLOB_RECURSE cores CONFIGURE_DEPENDS ${tier}/*_core.c migrations/${tier}_*_core.c)
  file(GLOB_RECURSE shell CONFIGURE_DEPENDS ${tier}/*.c migrations/${tier}_*.c)
  list(APPEND all_files ${folders} ${shell})
  list(FILTER shell EXCLUDE REGEX "_core\\.c$")
  list(TRANSFORM folders REPLACE "/[^/]*$" "")
  set(private ${CMAKE_CURRENT_SOURCE_DIR}/${tier}/private)
  list(REMOVE_ITEM folders ${private})
  list(APPEND visible ${folders})
  list(REMOVE_DUPLICATES visible)
  if(cores)
    wf_library(wf_intake_${tier}_core SOURCES ${cores} DEPENDS ${cores_below})
    set(cores_below wf_intake_${tier}_core)
    set_target_properties(${cores_below} PROPERTIES INCLUDE_DIRECTORIES "${visible}" INTERFACE_INCLUDE_DIRECTORIES "${visible}")
  endif()
  wf_library(wf_intake_${tier} SOURCES ${shell} DEPENDS ${below} ${cores_below} PRIVATE ${libraries})
  set(below wf_intake_${tier})
  set_target_properties(${below} PROPERTIES INCLUDE_DIRECTORIES "${visible};${private}" INTERFACE_INCLUDE_DIRECTORIES "${visible}")
endforeach()

target_link_libraries(wf_intake_staff PRIVATE wf_health) # for the remedies in the emails to operations
target_link_libraries(wf_intake_staff PRIVATE wf_conf) # to find files of materials that nothing reads

# A path in an include would lead around the tiers.
add_custom_command(OUTPUT includes.checked DEPENDS ${all_files} VERBATIM
  COMMAND sh -c "! grep -rnE '^ *# *include.*(\\.\\./|private/|services/)' \"$0\" --include=*.[ch] --include=*.def && touch includes.checked" ${CMAKE_CURRENT_SOURCE_DIR})

add_library(wf_intake_core INTERFACE)
target_link_libraries(wf_intake_core INTERFACE ${cores_below})
wf_library(wf_intake SOURCES intake_service.c includes.checked DEPENDS ${below} PRIVATE ${libraries})
wf_program(endorse-intake LINKS wf_intake wf_program_main)
