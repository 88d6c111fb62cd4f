/* heard_log.h - takes the place of wf_log.c in a test program, so that the test can compare what was logged. */
#ifndef HEARD_LOG_H
#define HEARD_LOG_H

#include "wf_log.h"

#include <check.h>
#include <fnmatch.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static char heard[2000]; /* "ID key=value;" for each line, as far as there is room */

void wf_log_open(const char *program, unsigned instance, enum wf_log_level min)
{
    (void)program, (void)instance, (void)min;
}

void wf_log(enum wf_log_id id, const char *format, ...)
{
    static const char *const ids[] = {
#define WF_LOG_ID(symbol, level, name, sentence) name,
#include "wf_log_ids.def"
#undef WF_LOG_ID
    };
    char pairs[400];
    size_t used = strlen(heard);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(pairs, sizeof pairs, format, arguments);
    va_end(arguments);
    ck_assert(snprintf(heard + used, sizeof heard - used, "%s %s;", ids[id], pairs) > 0);
}

static void forget_log(void)
{
    heard[0] = '\0';
}

/* The pattern must match all lines since the last call. */
static void assert_logged(const char *pattern)
{
    ck_assert_msg(!fnmatch(pattern, heard, 0), "logged \"%s\", not \"%s\"", heard, pattern);
    forget_log();
}

#endif
