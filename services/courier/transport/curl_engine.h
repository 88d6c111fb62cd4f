/* curl_engine.h - libcurl's transfers driven by the program's own loop.  For the adapters, and for
 * main.c to cut them off. */
#ifndef CURL_ENGINE_H
#define CURL_ENGINE_H

#include "wf_bus.h"

#include <curl/curl.h>

struct curl_engine;

/* First member of each transfer; `easy` is set up by its owner, who frees everything in `done`. */
struct curl_transfer {
    CURL *easy;
    void (*done)(struct curl_transfer *transfer, CURLcode code);
    void (*drop)(struct curl_transfer *transfer); /* called if the engine is destroyed first */
    struct curl_transfer *next, **link;
};

/* Borrows the bus. Allows `max` transfers at once, and `per_host` connections to one host. */
struct curl_engine *curl_engine_create(struct wf_bus *bus, unsigned max, unsigned per_host);
/* WF_LIMIT when `max` are in flight. */
int curl_engine_begin(struct curl_engine *engine, struct curl_transfer *transfer,
                      struct wf_error *error) WF_MUST_CHECK;
wf_time curl_engine_turn(struct curl_engine *engine, wf_time now);
void curl_engine_destroy(struct curl_engine **engine);

/* The options of every transfer, also of those that run outside an engine. */
void curl_engine_set_basics(CURL *easy);
/* From now on, no transfer of this process leaves it.  Call this before any thread starts. */
void curl_engine_cut_off(void);
/* A short name for the failure, with no text from the other side. */
const char *curl_engine_word(CURLcode code);

#endif
