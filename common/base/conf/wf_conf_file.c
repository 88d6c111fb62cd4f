/* Parses one configuration file with libconfuse, and reports its first error with the file's name and line.  The caller
 * describes the options in a struct wf_conf_kind.  libconfuse accepts a file that ends inside a section, so a last line
 * with WF_CONF_END_KEY is appended.  Only the top level knows that key, so an error about it means an unclosed
 * brace. */
#include "wf_conf_file.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TOP_LEVEL "root" /* what libconfuse calls it */

enum { REASON_MAX = 160 };

/* libconfuse's callbacks have no context argument; a thread reads one file at a time. */
struct reading {
    void *context;
    struct wf_error error;
};
static thread_local struct reading *reading;

void *wf_conf_context(void)
{
    WF_ASSERT(reading);
    return reading->context;
}

__attribute__((format(printf, 2, 0))) static void report(cfg_t *section, const char *format,
                                                         va_list arguments)
{
    char reason[REASON_MAX];
    if (reading->error.code != WF_OK)
        return; /* the first error is the cause of the others */
    (void)vsnprintf(reason, sizeof reason, format, arguments);
    bool unclosed = strstr(reason, WF_CONF_END_KEY) != NULL;
    (void)wf_fail(&reading->error, WF_CONFIG, "%s:%d: %s", section->filename, section->line,
                  unclosed ? "a brace before it is not closed" : reason);
}

int wf_conf_wrong(const cfg_t *section, struct wf_error *error, const char *format, ...)
{
    char reason[REASON_MAX];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(reason, sizeof reason, format, arguments);
    va_end(arguments);
    if (strcmp(section->name, TOP_LEVEL) == 0) /* its line is the end of the text */
        return wf_fail(error, WF_CONFIG, "%s: %s", section->filename, reason);
    return wf_fail(error, WF_CONFIG, "%s:%d: %s", section->filename, section->line, reason);
}

/* Creates a libconfuse parser for this kind of file, with WF_CONF_END_KEY added to its options. */
static cfg_t *open_file(const struct wf_conf_kind *kind, const char *name)
{
    size_t count = 0;
    while (kind->options[count].type != CFGT_NONE)
        count++;
    cfg_opt_t *options = calloc(count + 2, sizeof *options);
    WF_ASSERT(options);
    memcpy(options, kind->options, count * sizeof *options);
    options[count] = (cfg_opt_t)CFG_STR(WF_CONF_END_KEY, NULL, CFGF_NODEFAULT);
    cfg_t *file = cfg_init(options, CFGF_NONE);
    WF_ASSERT(file);
    free(options);
    file->filename = strdup(name); /* libconfuse frees it */
    WF_ASSERT(file->filename);
    (void)cfg_set_error_function(file, report);
    if (kind->prepare)
        kind->prepare(file);
    return file;
}

/* Parses the text as a stream, because cfg_parse_buf would name the file "[buf]" in errors. */
static int parse(cfg_t *file, const struct wf_buffer *text, void *context, struct wf_error *error)
{
    struct reading now = {.context = context};
    FILE *stream = fmemopen(text->data, text->length, "r");
    WF_ASSERT(stream && !reading);
    reading = &now;
    int status = cfg_parse_fp(file, stream);
    reading = NULL;
    (void)fclose(stream);
    if (status == CFG_SUCCESS)
        return 0;
    if (now.error.code == WF_OK)
        return wf_conf_wrong(file, error, "its text cannot be understood");
    return wf_fail(error, now.error.code, "%s", now.error.text);
}

/* An escape such as "\xe9" or "\x01" can put bad bytes into a value of a clean file. */
static bool is_readable(const char *value)
{
    for (const char *at = value; *at; at++)
        if ((unsigned char)*at < ' ' && *at != '\n' && *at != '\t')
            return false;
    return g_utf8_validate(value, -1, NULL);
}

static int check_values(cfg_t *section, struct wf_error *error)
{
    if (section->title && !is_readable(section->title))
        return wf_conf_wrong(section, error, "an escape makes its title unreadable");
    for (cfg_opt_t *option = section->opts; option->name; option++) {
        for (unsigned i = 0; i < cfg_opt_size(option); i++) {
            if (option->type == CFGT_SEC && check_values(cfg_opt_getnsec(option, i), error) != 0)
                return -1;
            const char *value = option->type == CFGT_STR ? cfg_opt_getnstr(option, i) : NULL;
            if (value && !is_readable(value))
                return wf_conf_wrong(section, error, "%s: an escape makes it unreadable",
                                     option->name);
        }
    }
    return 0;
}

int wf_conf_file_parse(const char *source, const char *name, const struct wf_conf_kind *kind,
                       void *context, cfg_t **file, struct wf_error *error)
{
    g_autofree char *blanked = g_strdup(source);
    struct wf_buffer text = {0};
    wf_conf_text_blank(blanked);
    wf_buffer_text(&text, blanked);
    wf_buffer_text(&text, "\n" WF_CONF_END_KEY " = yes\n");
    *file = open_file(kind, name);
    int result = parse(*file, &text, context, error);
    if (!result)
        result = check_values(*file, error);
    if (result) {
        (void)cfg_free(*file);
        *file = NULL;
    }
    wf_buffer_fini(&text);
    return result;
}

int wf_conf_file_read(const char *path, const char *name, const struct wf_conf_kind *kind,
                      void *context, cfg_t **file, struct wf_error *error)
{
    struct wf_buffer text = {0};
    *file = NULL;
    int result = wf_conf_text_load(path, name, &text, error);
    g_autofree char *blanked = g_strdup(result ? "" : (const char *)text.data);
    int endless = wf_conf_text_blank(blanked);
    if (endless)
        result =
            wf_fail(error, WF_CONFIG, "%s:%d: this comment has no %s, so it hides all that follows",
                    name, endless, "*/");
    if (!result)
        result = wf_conf_file_parse((const char *)text.data, name, kind, context, file, error);
    wf_buffer_fini(&text);
    return result;
}
