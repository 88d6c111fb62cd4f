wf_program(endorse-shelves LINKS wf_intake wf_program_main wf_redis_store PkgConfig::JANSSON PkgConfig::SODIUM)
