file(GLOB sources CONFIGURE_DEPENDS *.c)
list(FILTER sources EXCLUDE REGEX "/wf_(policy_rules|own_policies)\\.c$")
wf_library(wf_policy SOURCES ${sources} DEPENDS wf_base wf_core wf_wire PRIVATE wf_conf PkgConfig::GLIB)
# How a worker holds and reloads the policies.
wf_library(wf_policy_rules SOURCES wf_policy_rules.c wf_own_policies.c DEPENDS wf_policy wf_runtime_api wf_port PRIVATE PkgConfig::GLIB)
