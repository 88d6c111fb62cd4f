/* The file that `endorsectl policy new` writes.  It is made from the table of keys, so it lacks none. */
#include "policy_layers.h"
#include "policy_plain.h"
#include "wf_category_names.h"

#include <string.h>

static const char introduction[] =
    "# The policy of one association. It needs only what differs from network.conf.\n"
    "#\n"
    "# 1. Correct the name, time zone, and regions (such as \"US-MA US-RI\").\n"
    "#    Fill in the contacts and portal pages you have; letters leave out the empty ones.\n"
    "# 2. For each rule that differs, remove the \"# \" before its key and change the value.\n"
    "#    End the line with its source, as in \"# [Handbook 2026]\", or with \"# assumed\".\n"
    "# 3. Run `endorsectl policy check`, then `endorsectl policy reload`.\n\n";
static const char about_editions[] =
    "}\n\n"
    "# An edition is in force from its date. When a rule changes, add another edition with only "
    "that rule.\n"
    "# The values shown are the network's on the day this file was made. A key that you set no "
    "longer\n"
    "# follows network.conf. For most limits and waiting times, 0 means that there is none.\n";
static const char about_categories[] =
    "\n  # Copy this section for each category that differs. Both age lines share these codes:\n"
    "  #   every   all categories\n";

/* The template must be valid as it is, since any program that restarts reads the whole folder. */
static const char *const first_values[][2] = {
    {"time_zone", "America/New_York"},
    {"locale", "en-US"},
    {"disclaimer", "The registry shows who holds the endorsement. It is not a license to practice, "
                   "and it does not guarantee the quality of anyone's work."},
    {"shows_inactive", "false"},
    {"regions", "US-XX"},
    {"judged_by", "submission"},
    {"exam_judged_by", "decision"},
    {"redaction_check", "always"}};

static void write_value(const struct wf_policy_key *key, const char *value, struct wf_buffer *out)
{
    g_autoptr(GString) text = g_string_new(value);
    const char *quote = key->kind == WF_KEY_TEXT || !value[0] || strchr(value, '|') ? "\"" : "";
    (void)g_string_replace(text, "\\", "\\\\", 0);
    (void)g_string_replace(text, "\"", "\\\"", 0);
    wf_buffer_format(out, "%s%s%s", quote, text->str, quote);
}

static void write_meaning(const struct wf_policy_key *key, const char *indent,
                          struct wf_buffer *out)
{
    static const char *const shapes[WF_KEY_SLOTS + 1] = {
        [WF_KEY_HOURS] = "hours, such as 12 or 7.5",
        [WF_KEY_MONEY] = "such as 25 or 25.50",
        [WF_KEY_DATE] = "YYYY-MM-DD or none",
        [WF_KEY_DAY] = "MM-DD",
        [WF_KEY_DATES] = "a list of MM-DD, or none",
        [WF_KEY_DAYS] = "a list of days, or none",
        [WF_KEY_CHOICE] = "one of",
        [WF_KEY_SET] = "none, or a list of",
        [WF_KEY_SLOTS] = "one item for each rater, with | between alternatives:",
        [WF_KEY_URL] = "https://..."};
    char meaning[160];
    wf_policy_plain_whole(key->name, meaning, sizeof meaning);
    wf_buffer_format(out, "\n%s## %s", indent, meaning);
    if (shapes[key->kind]) {
        g_auto(GStrv) words =
            g_strsplit(key->words ? key->words + (key->words[0] == '|') : "", "|", -1);
        wf_buffer_format(out, " (%s", shapes[key->kind]);
        for (size_t i = 0; words[i]; i++) {
            if (key->kind == WF_KEY_URL)
                wf_buffer_format(out, "; {{%s}} stands for the %s's ID", words[i], words[i]);
            else
                wf_buffer_format(out, "%s %s", i ? "," : "", words[i]);
        }
        wf_buffer_text(out, ")");
    }
    wf_buffer_format(out, "\n%s", indent);
}

static const char *first_value(const char *key, const char *otherwise)
{
    for (size_t i = 0; i < G_N_ELEMENTS(first_values); i++) {
        if (strcmp(first_values[i][0], key) == 0)
            return first_values[i][1];
    }
    return otherwise;
}

static void write_association(const char *id, struct wf_buffer *out)
{
    wf_buffer_format(out, "association \"%s\" {", id);
    for (size_t i = 0; i < wf_association_keys.count; i++) {
        const struct wf_policy_key *key = &wf_association_keys.rows[i];
        const char *fallback = wf_policy_key_default(key);
        const char *value = fallback ? fallback : first_value(key->name, id);
        write_meaning(key, "  ", out);
        wf_buffer_format(out, "%s = ", key->name);
        write_value(key, value, out);
        wf_buffer_text(out, value[0] ? "  # assumed\n" : "\n");
    }
}

static void write_inherited(cfg_t *network, wf_date on, int category, struct wf_buffer *out)
{
    const struct wf_policy_keys *keys = category ? &wf_category_keys : &wf_edition_keys;
    for (size_t i = 0; i < keys->count; i++) {
        const struct wf_policy_key *key = &keys->rows[i];
        cfg_t *edition = NULL,
              *section = wf_policy_section_setting(network, on, category, key->name, &edition);
        bool is_list = wf_policy_key_is_list(key);
        write_meaning(key, category ? "    " : "  ", out);
        if (first_value(key->name, NULL)) {
            wf_buffer_format(out, "%s = %s  # assumed\n", key->name, first_value(key->name, ""));
            continue;
        }
        wf_buffer_format(out, "# %s = %s", key->name, is_list ? "{" : "");
        for (unsigned n = 0; section && n < cfg_size(section, key->name); n++) {
            wf_buffer_text(out, n ? ", " : "");
            write_value(key, cfg_getnstr(section, key->name, n), out);
        }
        wf_buffer_text(out, is_list ? "}\n" : "\n");
    }
}

int wf_policy_template(const struct wf_policy_files *files, const char *id, wf_date on,
                       struct wf_buffer *out, struct wf_error *error)
{
    cfg_t *network = files->network.file, *edition = NULL;
    if (wf_policy_id_check(id, error) != 0)
        return -1;
    if (files->book.count == WF_ASSOCIATIONS_MAX)
        return wf_fail(error, WF_CONFIG, "a folder holds at most %d associations",
                       WF_ASSOCIATIONS_MAX);
    wf_buffer_text(out, introduction);
    write_association(id, out);
    wf_buffer_format(out, "%sedition \"%s\" {", about_editions,
                     cfg_title(cfg_getnsec(network, "edition", 0)));
    write_inherited(network, on, 0, out);
    wf_buffer_text(out, about_categories);
    for (int c = 1; c < WF_CATEGORIES; c++) {
        cfg_t *section = wf_policy_section_setting(network, on, c, "label", &edition);
        wf_buffer_format(out, "  #   %-7s %s\n", wf_category_code(c),
                         section ? cfg_getstr(section, "label") : "");
    }
    wf_buffer_text(out, "  category \"FS\" {");
    write_inherited(network, on, wf_policy_category_find("FS"), out);
    wf_buffer_text(out, "  }\n}\n");
    return 0;
}
