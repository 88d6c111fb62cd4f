/* The codes, names, and abbreviations of endorsements, by category and age line (infant or early childhood).  The table
 * has the network's names.  An association's policy can give a category a label of its own, which wf_category_title()
 * then prefers. */
#include "wf_category_names.h"

#include "wf_bytes.h"
#include "wf_format_text.h"
#include "wf_policy.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

static const char *const lines[WF_AGE_LINES] = {"", "IMH", "ECMH"};

static const struct {
    const char *code, *name[WF_AGE_LINES], *brief[WF_AGE_LINES];
} categories[WF_CATEGORIES] = {
    {"", {"", "", ""}, {"", "", ""}},
    {"FA",
     {"", "Infant Family Associate", "Early Childhood Family Associate"},
     {"", "IFA", "ECFA"}},
    {"FS",
     {"", "Infant Family Specialist", "Early Childhood Family Specialist"},
     {"", "IFS", "ECFS"}},
    {"FRS",
     {"", "Infant Family Reflective Supervisor", "Early Childhood Family Reflective Supervisor"},
     {"", "IFRS", "ECFRS"}},
    {"ERS",
     {"", "Endorsed Reflective Supervisor", "Endorsed Reflective Supervisor"},
     {"", "ERS", "ERS"}},
    {"MHS",
     {"", "Infant Mental Health Specialist", "Early Childhood Mental Health Specialist"},
     {"", "IMHS", "ECMHS"}},
    {"MHM_C",
     {"", "Infant Mental Health Mentor, Clinical",
      "Early Childhood Mental Health Mentor, Clinical"},
     {"", "IMHM-C", "ECMHM-C"}},
    {"MHM_P",
     {"", "Infant Mental Health Mentor, Policy", "Early Childhood Mental Health Mentor, Policy"},
     {"", "IMHM-P", "ECMHM-P"}},
    {"MHM_RF",
     {"", "Infant Mental Health Mentor, Research/Faculty",
      "Early Childhood Mental Health Mentor, Research/Faculty"},
     {"", "IMHM-R/F", "ECMHM-R/F"}},
};

static int in_range(int number, int count)
{
    return number > 0 && number < count ? number : 0;
}

const char *wf_category_code(int category)
{
    return categories[in_range(category, WF_CATEGORIES)].code;
}

const char *wf_category_name(int category, int age_line)
{
    return categories[in_range(category, WF_CATEGORIES)].name[in_range(age_line, WF_AGE_LINES)];
}

const char *wf_category_short(int category, int age_line)
{
    return categories[in_range(category, WF_CATEGORIES)].brief[in_range(age_line, WF_AGE_LINES)];
}

const char *wf_category_title(const struct wf_edition *edition, int category, int age_line)
{
    const char *name = wf_category_name(category, age_line);
    bool has_line = edition && (!*name || (edition->age_lines >> age_line & 1));
    const char *label =
        has_line ? edition->categories[in_range(category, WF_CATEGORIES)].label : "";
    g_autoptr(GString) spelled = g_string_new(label);
    (void)g_string_replace(spelled, " - ", ", ", 0); /* both are in use for the mentors */
    return g_str_has_suffix(name, spelled->str) ? name : label;
}

const char *wf_category_abbreviation(const struct wf_edition *edition, int category, int age_line)
{
    bool is_own = strcmp(wf_category_title(edition, category, age_line),
                         wf_category_name(category, age_line)) != 0;
    return is_own ? "" : wf_category_short(category, age_line);
}

void wf_category_format_any(const struct wf_edition *edition, unsigned bits, const char *word_or,
                            struct wf_buffer *out)
{
    for (int i = 1; i < WF_CATEGORIES; i++) {
        const char *label = edition->categories[i].label;
        int left = __builtin_popcount(bits >> (i + 1));
        if (bits >> i & 1)
            wf_buffer_format(out, "%s%s", label[0] ? label : wf_category_name(i, 1),
                             left > 1 ? ", " : "");
        if ((bits >> i & 1) && left == 1)
            wf_buffer_format(out, " %s ", word_or);
    }
}

static const char *shortest_name(const struct wf_edition *edition, int category, int age_line)
{
    const char *code = wf_category_abbreviation(edition, category, age_line);
    return code[0] ? code : wf_category_title(edition, category, age_line);
}

void wf_category_format_short(const struct wf_edition *edition, unsigned chosen, unsigned among,
                              struct wf_buffer *out)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (int category = 1; category < WF_CATEGORIES; category++) {
        for (int line = 1; line < WF_AGE_LINES; line++) {
            int other = WF_AGE_LINES - line;
            unsigned own = 1u << (category * WF_AGE_LINES + line),
                     twin = 1u << (category * WF_AGE_LINES + other);
            const char *name = shortest_name(edition, category, line);
            bool is_shared = strcmp(name, shortest_name(edition, category, other)) == 0;
            if (!(chosen & own) || (is_shared && (chosen & twin) && other < line))
                continue;
            g_ptr_array_add(names, is_shared && (among & ~chosen & twin)
                                       ? g_strdup_printf("%s (%s)", name, wf_age_line_code(line))
                                       : g_strdup(name));
        }
    }
    wf_format_list(out, (const char *const *)names->pdata, names->len);
}

int wf_category_find(const char *text)
{
    for (int i = 1; i < WF_CATEGORIES; i++) {
        if (strcasecmp(text, wf_category_code(i)) == 0 ||
            strcasecmp(text, wf_category_short(i, 1)) == 0 ||
            strcasecmp(text, wf_category_short(i, 2)) == 0)
            return i;
    }
    return 0;
}

const char *wf_age_line_code(int age_line)
{
    return lines[in_range(age_line, WF_AGE_LINES)];
}

int wf_age_line_find(const char *text)
{
    for (int i = 1; i < WF_AGE_LINES; i++) {
        if (strcasecmp(text, lines[i]) == 0)
            return i;
    }
    return 0;
}
