/* Parses a Code of Ethics or an Endorsement Agreement, and its Spanish translation if it has one.  The source has a
 * "Version:" line, a "Title:" line, perhaps an "Earlier:" line with earlier versions, an empty line, and then the text.
 * A version that was published in the workspace takes its ID in place of the version that it states. */
#include "wf_ethics.h"

#include "wf_address.h"
#include "wf_validate.h"

#include <glib.h>
#include <string.h>

#define EARLIER "Earlier: "

/* Reads "<name>: value" at *text and advances past the line. */
static int take_head(char **text, const char *name, unsigned line, char *value, size_t max,
                     const char *path, struct wf_error *error)
{
    size_t length = strlen(name);
    char *end = strchr(*text, '\n');
    if (!end || strncmp(*text, name, length) != 0)
        return wf_fail(error, WF_CONFIG, "%s:%u: this line must be \"%s...\"", path, line, name);
    const char *begin = *text + length;
    size_t size = (size_t)(end - begin);
    if (!size || size > max)
        return wf_fail(error, WF_CONFIG, "%s:%u: 1 to %zu characters must follow \"%s\"", path,
                       line, max, name);
    memcpy(value, begin, size);
    value[size] = '\0';
    *text = end + 1;
    return 0;
}

static int take_text(struct wf_ethics *code, const char *source, const char *path,
                     struct wf_error *error)
{
    /* Word puts a tab after each bullet. */
    g_autofree char *spaced = g_strdelimit(g_strdup(source), "\t", ' ');
    char *text = spaced;
    unsigned number = 1;
    size_t length;
    if (take_head(&text, "Version: ", 1, code->version, WF_ETHICS_VERSION, path, error) ||
        take_head(&text, "Title: ", 2, code->title, WF_ETHICS_TITLE, path, error))
        return -1;
    bool has_earlier = strncmp(text, EARLIER, strlen(EARLIER)) == 0;
    if (has_earlier && take_head(&text, EARLIER, 3, code->earlier, WF_ETHICS_EARLIER, path, error))
        return -1;
    if (!wf_id_is_valid(code->version))
        return wf_fail(error, WF_CONFIG, "%s:1: a version is letters, digits, '.', '_' and '-'",
                       path);
    if (*text != '\n' || !text[1])
        return wf_fail(error, WF_CONFIG, "%s:%d: an empty line and the text must follow", path,
                       has_earlier ? 4 : 3);
    text++;
    length = strlen(text);
    if (length > WF_ETHICS_TEXT || text[length - 1] != '\n')
        return wf_fail(error, WF_CONFIG,
                       "%s: the text can have at most %d bytes and must end with a line break",
                       path, WF_ETHICS_TEXT);
    memcpy(code->text, text, length + 1);
    for (const char *at = text; *at; number++) {
        size_t size = strcspn(at, "\n");
        if (size && !wf_text_is_clean(at, size, WF_ETHICS_TEXT))
            return wf_fail(error, WF_CONFIG, "%s:%u: this line contains a control character", path,
                           number + 3 + has_earlier);
        at += size + 1;
    }
    return 0;
}

/* A file is named after its association. */
static int read_association(struct wf_material *material, struct wf_error *error)
{
    g_autofree char *name = g_path_get_basename(material->source.path);
    *strrchr(name, '.') = '\0';
    if (strcmp(name, "network") != 0 &&
        g_strlcpy(material->association, name, sizeof material->association) >=
            sizeof material->association)
        return wf_fail(error, WF_CONFIG, "%s: the name is too long", material->source.path);
    return 0;
}

static int read_spanish(struct wf_material *material, struct wf_error *error)
{
    const struct wf_material_source *source = &material->spanish_source;
    struct wf_ethics *spanish = material->spanish = g_new0(struct wf_ethics, 1);
    spanish->material = material;
    if (take_text(spanish, source->text, source->path, error))
        return -1;
    if (material->origin == WF_MATERIAL_PUBLISHED)
        (void)g_strlcpy(spanish->version, material->name, sizeof spanish->version);
    if (strcmp(spanish->version, material->name) != 0)
        return wf_fail(error, WF_CONFIG, "%s:1: it must translate version %s", source->path,
                       material->name);
    return 0;
}

int wf_ethics_parse(struct wf_material *material, const struct wf_materials *others,
                    struct wf_error *error)
{
    struct wf_ethics *code = material->body = g_new0(struct wf_ethics, 1);
    (void)others;
    code->material = material;
    if (take_text(code, material->source.text, material->source.path, error))
        return -1;
    if (material->origin == WF_MATERIAL_PUBLISHED)
        (void)g_strlcpy(code->version, material->name, sizeof code->version);
    else if (read_association(material, error))
        return -1;
    (void)g_strlcpy(material->name, code->version, sizeof material->name);
    (void)g_strlcpy(material->title, code->title, sizeof material->title);
    return material->spanish_source.text ? read_spanish(material, error) : 0;
}

static void format_versions_of(const struct wf_ethics *code, struct wf_buffer *out)
{
    wf_buffer_format(out, "%s%s%s", code->version, code->earlier[0] ? " " : "", code->earlier);
}

void wf_ethics_format_versions(const struct wf_materials *book, const char *association,
                               struct wf_buffer *out)
{
    const struct wf_ethics *newest = wf_ethics_of(book, association, WF_NEVER);
    if (!newest)
        return;
    format_versions_of(newest, out);
    FOR_EACH_MATERIAL (material, book, WF_MATERIAL_ETHICS) {
        if (material->body == newest || !wf_material_serves(material, association))
            continue;
        wf_buffer_text(out, " ");
        format_versions_of(material->body, out);
    }
}
