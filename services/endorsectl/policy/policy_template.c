/* The file that `endorsectl policy new` writes: a line for each key of policy_template.def, and for each rule
 * that it copies from another association. */
#include "policy_authoring.h"
#include "policy_layers.h"
#include "policy_plain.h"
#include "wf_category_names.h"

#include <string.h>

enum { HINT_COLUMN = 39 };

static const char introduction[] =
    "# The policy of one association. It needs only what differs from network.conf.\n"
    "# 1. Correct the name, time zone, and regions (such as \"US-MA US-RI\"), and add the "
    "contacts.\n"
    "# 2. For each rule that differs, remove the \"# \" before its key and change the value.\n"
    "#    End the line with its source, as in \"# [Handbook 2026]\", or with \"# assumed\".\n"
    "# 3. Run `endorsectl policy check`, then `endorsectl policy reload`.\n";
static const char about_editions[] =
    "# An edition is in force from its date. When a rule changes, add an edition with only that "
    "rule.\n";
static const char about_categories[] =
    "  # A value here applies to all categories. For one alone, add a section such as category "
    "\"FS\" { }.\n";

static const struct row {
    const char *key, *value;
} rows[] = {
#define WF_TEMPLATE_KEY(key, value) {#key, value},
#include "policy_template.def"
#undef WF_TEMPLATE_KEY
};

struct writer {
    cfg_t *network;
    cfg_t *model; /* the file of the association whose rules are copied, or NULL */
    wf_date on;
    struct wf_buffer *out;
};

static const struct row *row_of(const struct wf_policy_key *key)
{
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (strcmp(rows[i].key, key->name) == 0)
            return &rows[i];
    }
    return NULL;
}

/* ---- values as a file writes them; the caller frees each ---- */

static char *quoted(const struct wf_policy_key *key, const char *value)
{
    if (key->kind != WF_KEY_TEXT && value[0] && !strchr(value, '|'))
        return g_strdup(value);
    GString *text = g_string_new("\"");
    for (; *value; value++)
        g_string_append_printf(text, "%s%c", strchr("\\\"${", *value) ? "\\" : "", *value);
    g_string_append(text, "\"");
    return g_string_free(text, FALSE);
}

/* NULL if there is no file, or if it does not set the key. */
static char *value_in(cfg_t *file, wf_date on, const struct wf_policy_key *key, int category)
{
    cfg_t *edition = NULL;
    cfg_t *section =
        file ? wf_policy_section_setting(file, on, category, key->name, &edition) : NULL;
    if (!section)
        return NULL;
    bool is_list = wf_policy_key_is_list(key);
    GString *text = g_string_new(is_list ? "{" : "");
    for (unsigned n = 0; n < cfg_size(section, key->name); n++) {
        g_autofree char *item = quoted(key, cfg_getnstr(section, key->name, n));
        g_string_append_printf(text, "%s%s", n ? ", " : "", item);
    }
    g_string_append(text, is_list ? "}" : "");
    return g_string_free(text, FALSE);
}

static bool varies_by_category(cfg_t *file, wf_date on, const struct wf_policy_key *key)
{
    g_autofree char *first = value_in(file, on, key, 1);
    for (int c = 2; c < WF_CATEGORIES; c++) {
        g_autofree char *other = value_in(file, on, key, c);
        if (g_strcmp0(first, other) != 0)
            return true;
    }
    return false;
}

/* ---- lines ---- */

/* Leaves the line open, for a remark. */
static void write_key(struct wf_buffer *out, const char *prefix, const struct wf_policy_key *key,
                      const char *value)
{
    char meaning[160];
    g_autofree char *setting = g_strdup_printf("%s%s = %s", prefix, key->name, value);
    wf_policy_plain_whole(key->name, meaning, sizeof meaning);
    wf_buffer_format(out, "%-*s # %s", HINT_COLUMN, setting, meaning);
    if (key->kind == WF_KEY_CHOICE)
        wf_buffer_format(out, " (%s)", key->words);
    else if (key->kind == WF_KEY_DAY)
        wf_buffer_text(out, " (MM-DD)");
    else if (key->kind == WF_KEY_DATE)
        wf_buffer_text(out, " (YYYY-MM-DD)");
}

/* A copied value is assumed too, because its source speaks only of the other association. */
static void write_set(struct wf_buffer *out, const char *indent, const struct wf_policy_key *key,
                      const char *value)
{
    write_key(out, indent, key, value);
    wf_buffer_text(out, wf_policy_key_is_optional(key) ? "\n" : "; assumed\n");
}

/* Under "every", one value would replace several, so the line lists them. */
static void write_inherited(const struct writer *writer, const struct wf_policy_key *key,
                            int category)
{
    g_autofree char *value = value_in(writer->network, writer->on, key, category);
    write_key(writer->out, category ? "    # " : "  # ", key, value ? value : "");
    bool varies = category && varies_by_category(writer->network, writer->on, key);
    for (int c = 1; varies && c < WF_CATEGORIES; c++) {
        g_autofree char *each = value_in(writer->network, writer->on, key, c);
        wf_buffer_format(writer->out, "%s %s %s", c == 1 ? "; the network has" : ",",
                         wf_category_code(c), each);
    }
    wf_buffer_text(writer->out, "\n");
}

/* ---- sections ---- */

/* Names, regions, contacts, and legal texts belong to one association. */
static bool is_copied(const struct wf_policy_key *key)
{
    return key->kind == WF_KEY_CHOICE || key->kind == WF_KEY_FLAG || key->kind == WF_KEY_NUMBER ||
           strcmp(key->name, "time_zone") == 0 || strcmp(key->name, "locale") == 0;
}

static void write_association(const struct writer *writer, const char *id)
{
    cfg_t *model = writer->model ? cfg_getnsec(writer->model, "association", 0) : NULL;
    wf_buffer_format(writer->out, "\nassociation \"%s\" {\n  name = \"%s\"\n", id, id);
    for (size_t i = 0; i < wf_association_keys.count; i++) {
        const struct wf_policy_key *key = &wf_association_keys.rows[i];
        const struct row *row = row_of(key);
        const char *value = row ? row->value : NULL;
        if (model && is_copied(key) &&
            g_strcmp0(cfg_getstr(model, key->name), wf_policy_key_default(key)) != 0)
            value = cfg_getstr(model, key->name);
        if (!value)
            continue;
        g_autofree char *text = quoted(key, value);
        write_set(writer->out, "  ", key, text);
    }
    wf_buffer_text(writer->out, "}\n\n");
}

static void write_edition_keys(const struct writer *writer)
{
    for (size_t i = 0; i < wf_edition_keys.count; i++) {
        const struct wf_policy_key *key = &wf_edition_keys.rows[i];
        const struct row *row = row_of(key);
        g_autofree char *copied = value_in(writer->model, writer->on, key, 0);
        if (copied)
            write_set(writer->out, "  ", key, copied);
        else if (row && row->value)
            write_set(writer->out, "  ", key, row->value);
        else if (row)
            write_inherited(writer, key, 0);
    }
}

static void write_every_category(const struct writer *writer)
{
    int typical = wf_policy_category_find("FS");
    wf_buffer_format(writer->out, "\n%s  category \"%s\" {\n", about_categories, WF_POLICY_EVERY);
    for (size_t i = 0; i < wf_category_keys.count; i++) {
        const struct wf_policy_key *key = &wf_category_keys.rows[i];
        if (varies_by_category(writer->model, writer->on, key))
            continue;
        g_autofree char *copied = value_in(writer->model, writer->on, key, typical);
        if (copied)
            write_set(writer->out, "    ", key, copied);
        else if (row_of(key))
            write_inherited(writer, key, typical);
    }
    wf_buffer_text(writer->out, "  }\n");
}

static void write_category(const struct writer *writer, int category)
{
    bool is_open = false;
    for (size_t i = 0; i < wf_category_keys.count; i++) {
        const struct wf_policy_key *key = &wf_category_keys.rows[i];
        g_autofree char *copied = value_in(writer->model, writer->on, key, category);
        if (!copied || !varies_by_category(writer->model, writer->on, key))
            continue;
        if (!is_open)
            wf_buffer_format(writer->out, "  category \"%s\" {\n", wf_category_code(category));
        is_open = true;
        write_set(writer->out, "    ", key, copied);
    }
    wf_buffer_text(writer->out, is_open ? "  }\n" : "");
}

int wf_policy_template(const struct wf_policy_files *files, const char *id, const char *like,
                       wf_date on, struct wf_buffer *out, struct wf_error *error)
{
    struct writer writer = {.network = files->network.file, .on = on, .out = out};
    const struct wf_association *model = like ? wf_policy_association(&files->book, like) : NULL;
    if (wf_policy_id_check(id, error) != 0)
        return -1;
    if (like && !model)
        return wf_fail(error, WF_NOT_FOUND, "there is no association %s", like);
    if (files->book.count == WF_ASSOCIATIONS_MAX)
        return wf_fail(error, WF_CONFIG, "a folder holds at most %d associations",
                       WF_ASSOCIATIONS_MAX);
    wf_buffer_format(out, "%s# `endorsectl policy show %s` lists all rules with their keys.\n",
                     introduction, id);
    if (model) {
        char day[WF_DATE_TEXT];
        wf_date_format(on, day);
        writer.model = files->own[model - files->book.associations].file;
        wf_buffer_format(
            out,
            "# Copied from %s.conf: the rules in force on %s, without earlier or later ones.\n",
            like, day);
    }
    write_association(&writer, id);
    wf_buffer_format(out, "%sedition \"%s\" {\n", about_editions,
                     cfg_title(cfg_getnsec(writer.network, "edition", 0)));
    write_edition_keys(&writer);
    write_every_category(&writer);
    for (int c = 1; c < WF_CATEGORIES; c++)
        write_category(&writer, c);
    wf_buffer_text(out, "}\n");
    return 0;
}
