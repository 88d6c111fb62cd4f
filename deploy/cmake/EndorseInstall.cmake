# What `cmake --install` puts where.  The layout below the prefix is fixed, because programs and scripts find each
# other by relative paths.  share/endorse has the shape of deploy/, with services/admin as admin/.
set(deploy ${CMAKE_SOURCE_DIR}/deploy)
file(CREATE_LINK ${deploy} ${CMAKE_BINARY_DIR}/deploy SYMBOLIC) # for an endorsectl that is not installed

get_target_property(programs programs MANUALLY_ADDED_DEPENDENCIES)
list(FILTER programs INCLUDE REGEX "^endorse")
install(TARGETS ${programs} DESTINATION libexec/endorse)

install(
  DIRECTORY ${deploy}/
  DESTINATION share/endorse
  USE_SOURCE_PERMISSIONS
  REGEX "/deploy/(README.md|CHANGELOG.md|[a-z]+/README.md|bench|cmake|container|debian|install|manual|package|packages|pictures|systemd|test|toolchain)$" EXCLUDE
  REGEX "/(__pycache__|make-alerts|make-dashboard)$" EXCLUDE)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/services/admin DESTINATION share/endorse REGEX "(/__pycache__|[.]md)$" EXCLUDE)
file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/release CONTENT "${PROJECT_VERSION}\n")
install(FILES ${deploy}/install/endorse.conf ${CMAKE_BINARY_DIR}/release DESTINATION share/endorse)

# Units name the prefix, which `cmake --install --prefix` gives only at that time.
install(CODE "set(deploy [[${deploy}]])\nset(build [[${CMAKE_BINARY_DIR}]])")
install(
  CODE [[
    get_filename_component(prefix "${CMAKE_INSTALL_PREFIX}" ABSOLUTE)
    string(RANDOM name)
    set(made "${build}/install-${name}")
    execute_process(COMMAND /usr/bin/python3 "${deploy}/install/generate.py" "${build}/bin" "${prefix}" "${made}"
                    COMMAND_ERROR_IS_FATAL ANY)
    file(MAKE_DIRECTORY "${made}/bin")
    file(CREATE_LINK ../libexec/endorse/endorsectl "${made}/bin/endorsectl" SYMBOLIC)
    file(CREATE_LINK ../share/endorse/run "${made}/bin/endorse-run" SYMBOLIC)
    file(INSTALL "${made}/" DESTINATION "${prefix}")
    file(REMOVE_RECURSE "${made}")
  ]])
