# What a person must know of an installation: judged once, for the terminal, the pages, the metrics.
wf_library(wf_health DEPENDS wf_runtime_api PkgConfig::JANSSON)
