/* Loads, checks, and renders the templates of letters.  templates.def names each letter and its arguments.  Its text is
 * a file with a "Subject:" line, an empty line, and a body with {{placeholders}}, and may have a Spanish version in
 * es/. Loading fails on a placeholder that the letter does not have.  Rendering goes paragraph by paragraph, and leaves
 * out a sentence whose placeholder is empty. */
#include "mail_template.h"

#include "courier_assets.h"
#include "courier_spanish_assets.h"
#include "wf_conf_text.h"
#include "wf_validate.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TEXT_MAX = 16 * 1024, PATH_SIZE = 512 };
enum { RESEND = false, HOLD = true };

static const struct mail_template rows[] = {
#define TEMPLATE(its_name, policy, link, its_arguments)                                            \
    {.name = its_name, .never_resends = policy, .has_link = link, .arguments = its_arguments},
#include "templates.def"
#undef TEMPLATE
};
enum { TEMPLATE_COUNT = sizeof rows / sizeof rows[0] };

const char *const mail_template_needed[] = {"{{link}}", "{{privacy}}", "{{words}}", NULL};

struct mail_templates {
    struct mail_template rows[TEMPLATE_COUNT], spanish[TEMPLATE_COUNT];
};

bool mail_template_next_argument(const char **at, char *name, size_t size, bool *optional)
{
    const char *begin = *at + strspn(*at, " ");
    size_t length = strcspn(begin, " ");
    if (!length)
        return false;
    *at = begin + length;
    *optional = begin[length - 1] == '?';
    length -= *optional;
    WF_ASSERT(length < size); /* the names come from templates.def */
    memcpy(name, begin, length);
    name[length] = '\0';
    return true;
}

static bool has_argument(const struct mail_template *row, const char *wanted)
{
    char name[WF_PLACEHOLDER_MAX + 1];
    bool optional;
    for (const char *at = row->arguments;
         mail_template_next_argument(&at, name, sizeof name, &optional);) {
        if (strcmp(name, wanted) == 0)
            return true;
    }
    return false;
}

static const struct common_value {
    const char *name;
    bool in_subject;
} common_values[] = {
#define MAIL_VALUE(symbol, placeholder, in_subject) {placeholder, in_subject},
#include "mail_placeholders.def"
#undef MAIL_VALUE
};

static const struct common_value *common_value(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(common_values); i++) {
        if (strcmp(common_values[i].name, name) == 0)
            return &common_values[i];
    }
    return NULL;
}

bool mail_template_allows(const struct mail_template *which, const char *name, bool in_subject)
{
    const struct common_value *common = common_value(name);
    if (common)
        return (common->in_subject || !in_subject) &&
               (which->has_link || strcmp(name, "link") != 0);
    if (g_str_has_prefix(name, "sealed-") || g_str_has_suffix(name, "-es") ||
        strstr(name, "-more-"))
        return false; /* other forms or parts of another argument */
    return has_argument(which, name) && !(in_subject && strcmp(name, "words") == 0);
}

struct check {
    const char *path;
    const struct mail_template *row;
    bool saw_link;
};

static int check_line(struct check *check, const char *line, unsigned number,
                      struct wf_error *error)
{
    const char *begin, *end;
    char name[WF_PLACEHOLDER_MAX + 1];
    for (const char *at = line; wf_next_placeholder(at, &begin, &end, name); at = end) {
        bool is_link = strcmp(name, "link") == 0;
        const struct common_value *common = common_value(name);
        if (!common && !has_argument(check->row, name))
            return wf_fail(error, WF_CONFIG,
                           "%s:%u: {{%s}} is not a placeholder; this letter has: %s", check->path,
                           number, name, check->row->arguments);
        if (number == 1 && common && !common->in_subject)
            return wf_fail(error, WF_CONFIG, "%s:1: {{%s}} must not be in a subject", check->path,
                           name);
        if (is_link && !check->row->has_link)
            return wf_fail(error, WF_CONFIG, "%s:%u: this template has no {{link}}", check->path,
                           number);
        check->saw_link = check->saw_link || is_link;
    }
    if (begin)
        return wf_fail(error, WF_CONFIG, "%s:%u: \"{{\" does not begin a {{placeholder}}",
                       check->path, number);
    if (line[0] && !wf_text_is_clean(line, strlen(line), TEXT_MAX))
        return wf_fail(error, WF_CONFIG, "%s:%u: a control character", check->path, number);
    return 0;
}

static int check_shape(const struct mail_template *row, const char *path, struct wf_error *error)
{
    char *line_end = strchr(row->text, '\n');
    if (strncmp(row->text, "Subject: ", 9) != 0 || row->text[9] == '\n')
        return wf_fail(error, WF_CONFIG, "%s:1: the first line must be \"Subject: ...\"", path);
    if (!line_end || line_end[1] != '\n' || !line_end[2])
        return wf_fail(error, WF_CONFIG, "%s:2: an empty line and the body must follow", path);
    return 0;
}

static int check_text(const struct mail_template *row, const char *path, struct wf_error *error)
{
    struct check check = {.path = path, .row = row};
    if (check_shape(row, path, error))
        return -1;
    g_auto(GStrv) lines = g_strsplit(row->text, "\n", -1);
    for (unsigned i = 0; lines[i]; i++) {
        if (check_line(&check, lines[i], i + 1, error))
            return -1;
    }
    if (row->has_link && !check.saw_link)
        return wf_fail(error, WF_CONFIG, "%s: {{link}} is missing", path);
    return 0;
}

static int read_text(struct mail_template *row, const char *path, struct wf_error *error)
{
    struct wf_buffer text = {0};
    int result = wf_conf_text_load(path, path, &text, error);
    if (!result && text.length > TEXT_MAX)
        result = wf_fail(error, WF_CONFIG, "%s: longer than %d bytes", path, TEXT_MAX);
    if (!result)
        row->text = strdup((const char *)text.data);
    wf_buffer_fini(&text);
    WF_ASSERT(result || row->text);
    return result;
}

/* Falls back to the shipped text, since an operator's folder lacks letters of later releases. */
static void take_shipped(struct mail_template *row, const struct wf_asset *shipped,
                         const char *file)
{
    for (const struct wf_asset *asset = shipped; asset->name && !row->text; asset++) {
        if (strcmp(asset->name, file) == 0)
            row->text = strndup((const char *)asset->bytes.data, asset->bytes.length);
    }
}

/* Drops the lines that begin with "#" before the subject, such as a translator's note. */
static void drop_notes(char *text)
{
    for (char *end; text[0] == '#' && (end = strchr(text, '\n')) != NULL;)
        memmove(text, end + 1, strlen(end));
}

void mail_template_split(struct mail_template *which)
{
    char *line_end = strchr(which->text, '\n');
    *line_end = '\0';
    which->subject = which->text + strlen("Subject: ");
    which->body = line_end + 2;
}

/* A letter without Spanish leaves row->text NULL. */
static int load(struct mail_template *row, const char *folder, bool is_spanish,
                struct wf_error *error)
{
    char path[PATH_SIZE];
    int length =
        snprintf(path, sizeof path, "%s/%s%s.txt", folder, is_spanish ? "es/" : "", row->name);
    if (length < 0 || (size_t)length >= sizeof path)
        return wf_fail(error, WF_CONFIG, "mail_dir is too long");
    if (g_file_test(folder, G_FILE_TEST_IS_DIR) && access(path, F_OK) != 0 && errno == ENOENT) {
        take_shipped(row, is_spanish ? courier_spanish_assets : courier_assets,
                     strrchr(path, '/') + 1);
        if (is_spanish && !row->text)
            return 0;
    }
    if (!row->text && read_text(row, path, error))
        return -1;
    drop_notes(row->text);
    if (check_text(row, path, error))
        return -1;
    mail_template_split(row);
    return 0;
}

int mail_templates_load(struct mail_templates **templates_at, const char *folder,
                        struct wf_error *error)
{
    struct mail_templates *templates = calloc(1, sizeof *templates);
    WF_ASSERT(templates);
    memcpy(templates->rows, rows, sizeof rows);
    memcpy(templates->spanish, rows, sizeof rows);
    *templates_at = templates;
    for (size_t i = 0; i < TEMPLATE_COUNT; i++) {
        struct mail_template *spanish = &templates->spanish[i];
        if (load(&templates->rows[i], folder, false, error) || load(spanish, folder, true, error)) {
            mail_templates_free(templates_at);
            return -1;
        }
        templates->rows[i].spanish = spanish->text ? spanish : NULL;
    }
    return 0;
}

void mail_templates_free(struct mail_templates **templates)
{
    if (!*templates)
        return;
    for (size_t i = 0; i < TEMPLATE_COUNT; i++) {
        free((*templates)->rows[i].text);
        free((*templates)->spanish[i].text);
    }
    free(*templates);
    *templates = NULL;
}

const struct mail_template *mail_template_find(const struct mail_templates *templates,
                                               const char *name)
{
    for (size_t i = 0; i < TEMPLATE_COUNT; i++) {
        if (strcmp(templates->rows[i].name, name) == 0)
            return &templates->rows[i];
    }
    return NULL;
}

/* Stands for a line break inside a sentence.  Neither templates nor values can contain it. */
enum { SOFT_BREAK = '\v' };

/* Turns the line break after a colon into SOFT_BREAK if the next line starts with a placeholder and ends after it,
 * as in "Your link:\n{{link}}".  The two lines are then one sentence, so both go if the placeholder is empty. */
static void join_headings(char *text)
{
    for (char *at = strstr(text, ":\n{{"); at; at = strstr(at + 1, ":\n{{")) {
        const char *end = strstr(at, "}}");
        if (end && (end[2] == '\n' || !end[2]))
            at[1] = SOFT_BREAK;
    }
}

static void replace(struct wf_buffer *text, uint8_t old, uint8_t with)
{
    for (size_t i = 0; i < text->length; i++)
        text->data[i] = text->data[i] == old ? with : text->data[i];
}

/* Appends each required placeholder that was lost because another, empty one removed its
 * sentence. */
static void add_needed(const struct mail_template *which, const struct wf_value *values,
                       size_t count, struct wf_buffer *body)
{
    for (const char *const *needed = mail_template_needed; *needed; needed++) {
        struct wf_buffer value = {0};
        if (strstr(which->body, *needed))
            wf_format_values(&value, *needed, values, count);
        while (value.length && g_ascii_isspace(value.data[value.length - 1]))
            value.length--;
        if (value.length && !strstr(wf_buffer_string(body), wf_buffer_string(&value)))
            wf_buffer_format(body, "%s%s\n", body->length ? "\n" : "", wf_buffer_string(&value));
        wf_buffer_fini(&value);
    }
}

/* The period between two sentences of a subject goes when the last sentence is left out. */
static void render_subject(const char *text, const struct wf_value *values, size_t count,
                           struct wf_buffer *subject)
{
    const char *period = g_strrstr(text, ". ");
    struct wf_buffer last = {0};
    wf_format_values(subject, text, values, count);
    replace(subject, '\n', ' ');
    if (period)
        wf_format_values(&last, period + 2, values, count);
    if (period && !last.length && subject->length && subject->data[subject->length - 1] == '.')
        subject->length--;
    wf_buffer_fini(&last);
}

void mail_template_render(const struct mail_template *which, const struct wf_value *values,
                          size_t count, struct wf_buffer *subject, struct wf_buffer *body)
{
    struct wf_buffer rendered = {0};
    char **paragraphs = g_strsplit(which->body, "\n\n", -1);
    render_subject(which->subject, values, count, subject);
    for (char **paragraph = paragraphs; *paragraph; paragraph++) {
        wf_buffer_clear(&rendered);
        join_headings(*paragraph);
        wf_format_values(&rendered, *paragraph, values, count);
        while (rendered.length && rendered.data[rendered.length - 1] == '\n')
            rendered.length--;
        if (rendered.length)
            wf_buffer_format(body, "%s%.*s\n", body->length ? "\n" : "", (int)rendered.length,
                             (const char *)rendered.data);
    }
    replace(body, SOFT_BREAK, '\n');
    add_needed(which, values, count, body);
    wf_buffer_fini(&rendered);
    g_strfreev(paragraphs);
}
