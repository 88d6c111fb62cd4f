# Sets is_plain while ctest runs.  ctest does not tell its scripts its options, so they come from the kernel.
file(STRINGS /proc/self/cmdline choices REGEX "^(-R|-L$|--tests-regex|--label-regex|--rerun-failed)")
string(COMPARE EQUAL "${choices}" "" is_plain)
