/* Prints judgements for the commands show, decision explain, and policy dry-run.  A judgement comes as JSON.  Each
 * of its "rules" is one requirement, with what is needed, what the person has, the unit of both, and the entries
 * that met it ("by").  Each of its "doubts" says why an entry does not count.  Hours are in hundredths, and money is
 * in minor units such as cents. */
#include "ctl_judged.h"

#include "ctl_locale.h"
#include "wf_category_names.h"
#include "wf_labels.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "requirements_texts.def"
#include "story_texts.def"

const char *ctl_name(const char *group, const char *code)
{
    g_autofree char *spaced = g_strdelimit(g_strdup(code), "-", ' ');
    return wf_label(group, code, g_intern_string(spaced));
}

/* The journal has only the code for why an entry does not count; the sentences are those of the program that judged. */
static const char *doubt_sentence(bool of_standing, const char *why)
{
    static const struct {
        bool of_standing;
        const char *code, *sentence;
    } doubts[] = {
#define REQUIREMENT_DOUBT(symbol, code, ...) {false, code, TEXT_DOUBT_##symbol},
#include "requirement_doubts.def"
#define STANDING_DOUBT(symbol, code, key, sentence) {true, code, sentence},
#include "standing_doubts.def"
    };
    for (size_t i = 0; i < G_N_ELEMENTS(doubts); i++)
        if (doubts[i].of_standing == of_standing && strcmp(doubts[i].code, why) == 0)
            return doubts[i].sentence;
    return ctl_name("", why);
}

const char *ctl_category_name(const char *category, const char *age_line)
{
    const ProtobufCEnumValue *which =
        protobuf_c_enum_descriptor_get_value_by_name(&endorse__v1__category__descriptor, category);
    const ProtobufCEnumValue *ages =
        protobuf_c_enum_descriptor_get_value_by_name(&endorse__v1__age_line__descriptor, age_line);
    return which && ages ? wf_category_name(which->value, ages->value) : "";
}

static const char *requirement_name(const json_t *rule)
{
    const char *name = ctl_name("requirement", wf_text_in(rule, "requirement"));
    const char *detail =
        ctl_category_name(wf_text_in(rule, "category"), wf_text_in(rule, "ageLine"));
    const json_t *roles = json_object_get(rule, "roles");
    for (size_t i = 0; i < json_array_size(roles); i++) {
        const char *role = ctl_name("role", json_string_value(json_array_get(roles, i)));
        detail = i ? ctl_fill(TEXT_EITHER, {"first", detail}, {"second", role}) : role;
    }
    return *detail ? ctl_format("%s (%s)", name, detail) : name;
}

static const char *two_places(json_int_t minor)
{
    return ctl_format("%lld.%02lld", minor / 100, minor % 100);
}

/* "" for a requirement that is simply met or not. */
static const char *amounts(const struct ctl *ctl, const json_t *rule)
{
    const char *unit = wf_text_in(rule, "unit"), *edition = wf_text_in(rule, "edition");
    json_int_t have = wf_number_in(rule, "have"), needed = wf_number_in(rule, "needed");
    if (strcmp(unit, "yes") == 0 || (!have && !needed))
        return "";
    if (strcmp(unit, "minor-units") == 0)
        return ctl_fill(TEXT_PAID, {"have", ctl_locale_fee(ctl, edition, have)},
                        {"needed", ctl_locale_fee(ctl, edition, needed)});
    if (strcmp(unit, "hour-hundredths") == 0)
        return ctl_fill(TEXT_HAS, {"have", wf_hundredths(have, "hour", "hours")},
                        {"needed", wf_hundredths(needed, "", "")});
    const char *counted = strcmp(unit, "months") == 0 ? wf_counted(have, "month", "months")
                          : strcmp(unit, "days") == 0 ? wf_counted(have, "day", "days")
                                                      : wf_number(have);
    return ctl_fill(strcmp(unit, "persons-at-most") == 0 ? TEXT_HAS_AT_MOST : TEXT_HAS,
                    {"have", counted}, {"needed", wf_number(needed)});
}

/* Entries and payments keep the ID that their portal gave them. */
static const char *entry_name(const char *id)
{
    return g_str_has_prefix(id, "rating/") ? ctl_fill(TEXT_RATING, {"number", strchr(id, '/') + 1})
                                           : id;
}

static const char *evidence(const json_t *rule)
{
    const json_t *ids = json_object_get(rule, "by");
    json_auto_t *parts = json_array();
    for (size_t i = 0; i < json_array_size(ids); i++)
        wf_append(parts, json_string(entry_name(json_string_value(json_array_get(ids, i)))));
    if (json_object_get(rule, "exception"))
        wf_append(parts, json_string(TEXT_BY_EXCEPTION));
    return ctl_list(parts);
}

void ctl_judged_rule_words(const json_t *rule, char *text, size_t size)
{
    const char *words = wf_text_in(rule, "requirement"), *unit = wf_text_in(rule, "unit");
    const json_t *by = json_object_get(rule, "by");
    json_int_t have = wf_number_in(rule, "have"), needed = wf_number_in(rule, "needed");
    bool is_hours = strcmp(unit, "hour-hundredths") == 0;
    if (is_hours || strcmp(unit, "minor-units") == 0)
        words = ctl_format("%s: %s of %s %s", words, two_places(have), two_places(needed),
                           is_hours ? "hours" : "");
    else if (strcmp(unit, "yes") != 0)
        words = ctl_format("%s: %lld of %lld %s", words, have, needed, unit);
    if (*wf_text_in(rule, "rule"))
        words = ctl_format("%s (%s)", words, wf_text_in(rule, "rule"));
    for (size_t i = 0; i < json_array_size(by); i++)
        words = ctl_format("%s%s%s", words, i ? ", " : "  by ",
                           json_string_value(json_array_get(by, i)));
    (void)g_strlcpy(text, words, size);
}

static const char *status_of(const json_t *rule)
{
    if (wf_flag_in(rule, "met"))
        return wf_number_in(rule, "needed") ? TEXT_MET : TEXT_NOT_NEEDED;
    /* A review records only whether the category has an exam, not its result. */
    return strcmp(wf_text_in(rule, "requirement"), "exam") == 0 ? TEXT_NEEDED : TEXT_NOT_MET;
}

void ctl_print_requirements(const struct ctl *ctl, const json_t *requirements, bool with_rules)
{
    /* A row begins with its code: an exception is granted by it, and scripts look for it. */
    static const char *const brief[] = {"code", "code",      "name", "requirement", "met", "status",
                                        "has",  "on record", "by",   "based on",    NULL};
    static const char *const full[] = {"name", "requirement", "met", "status",   "has", "on record",
                                       "rule", "rule",        "by",  "based on", NULL};
    if (!json_array_size(requirements))
        return;
    json_auto_t *rows = json_array();
    FOR_EACH_IN (rule, requirements) {
        wf_append(rows, json_pack("{s:s,s:s,s:s,s:s,s:s,s:s}", "code",
                                  wf_text_in(rule, "requirement"), "name", requirement_name(rule),
                                  "met", status_of(rule), "has", amounts(ctl, rule), "rule",
                                  wf_text_in(rule, "rule"), "by", evidence(rule)));
    }
    (void)puts("");
    ctl_table(ctl, rows, "", with_rules ? full : brief);
    ctl_print_text(
        TEXT_RULES_OF,
        {"edition", ctl_locale_day(ctl, wf_text_in(json_array_get(requirements, 0), "edition"))});
}

void ctl_print_doubts(const struct ctl *ctl, const json_t *doubts, bool of_standing,
                      bool with_rules)
{
    if (json_array_size(doubts))
        (void)printf("\n%s\n", TEXT_SOME_NOT_COUNTED);
    FOR_EACH_IN (doubt, doubts) {
        const char *why = doubt_sentence(of_standing, wf_text_in(doubt, "why"));
        (void)printf("  %s: %s\n", entry_name(wf_text_in(doubt, "id")), why);
        if (with_rules)
            ctl_line(4, ctl_fill(TEXT_BY_RULE, {"rule", wf_text_in(doubt, "rule")},
                                 {"edition", ctl_locale_day(ctl, wf_text_in(doubt, "edition"))}));
    }
}
