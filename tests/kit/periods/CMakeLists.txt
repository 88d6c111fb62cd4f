# The model of an endorsement's history, and the copies of its periods that the registry and intake keep.
wf_library(periods_kit DEPENDS standing_kit ratings_kit wf_renewal wf_intake_core PRIVATE PkgConfig::CHECK)
