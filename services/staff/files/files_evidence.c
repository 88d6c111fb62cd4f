/* A file's requirements, each with what is asked for and what is there. */
#include "files.h"

#include "wf_labels.h"

#include <glib.h>

#include "files_texts.def"

static const char *label_of(const json_t *requirement)
{
    const char *code = wf_text_in(requirement, "code");
    return wf_label("requirement", code, code);
}

static const char *amount(struct page *page, const json_t *file, const char *unit, int64_t number)
{
    const char *text =
        strcmp(unit, "minor-units") == 0
            ? wf_money(page->locale, wf_text_in(file, "currency"), number)
            : wf_hundredths(strcmp(unit, "hour-hundredths") == 0 ? number : 100 * number,
                            files_name("one", unit), files_name("many", unit));
    return page_format(page, "%s", text);
}

static void add_words(struct page *page, const json_t *file, json_t *requirement)
{
    const char *unit = wf_text_in(requirement, "unit");
    int64_t have = wf_number_in(requirement, "have");
    bool is_yes = strcmp(unit, "yes") == 0;
    json_t *waiver = files_find(json_object_get(file, "exceptions"), "exception",
                                json_object_get(requirement, "exception"));
    wf_put_text(requirement, "label", label_of(requirement));
    wf_put_text(requirement, "asked",
                is_yes ? TEXT_REQUIRED
                       : amount(page, file, unit, wf_number_in(requirement, "needed")));
    wf_put_text(requirement, "there",
                have == 0 ? TEXT_NOTHING_YET
                : is_yes  ? TEXT_YES
                          : amount(page, file, unit, have));
    wf_put_flag(requirement, "is_limit", strcmp(unit, "persons-at-most") == 0);
    wf_put_flag(requirement, "needs_reading",
                (files_is(requirement, "code", "ratings") ||
                 files_is(requirement, "code", "new-ratings")) &&
                    wf_flag_in(file, "has_against"));
    if (json_object_get(requirement, "through_day"))
        wf_put_said(requirement, "there", TEXT_THROUGH,
                    {"date", wf_text_in(requirement, "through_day")});
    if (json_object_get(requirement, "signed_day"))
        wf_put_said(requirement, "there", TEXT_SIGNED,
                    {"date", wf_text_in(requirement, "signed_day")});
    wf_put_optional(requirement, "there", wf_text_in(requirement, "rater_name"));
    if (waiver)
        wf_put(requirement, "waiver", json_incref(waiver));
}

static void name_exception(json_t *file, json_t *exception)
{
    json_t *entry =
        files_find(json_object_get(file, "entries"), "entry", json_object_get(exception, "entry"));
    wf_put_text(exception, "label", entry ? wf_text_in(entry, "text") : label_of(exception));
    if (entry)
        wf_put(entry, "waiver", json_incref(exception));
}

bool files_add_evidence(struct page *page, json_t *file)
{
    json_t *evidence = files_part(page, json_pack("{s:s}", "part", "evidence"));
    if (!evidence)
        return false;
    json_t *requirements = json_object_get(evidence, "requirements"),
           *exceptions = json_object_get(file, "exceptions");
    json_t *missing = json_array();
    int64_t met = 0;
    (void)json_object_update(file, evidence);
    for (size_t i = 0; i < json_array_size(exceptions); i++)
        name_exception(file, json_array_get(exceptions, i));
    for (size_t i = 0; i < json_array_size(requirements); i++) {
        json_t *requirement = json_array_get(requirements, i),
               *code = json_object_get(requirement, "code");
        add_words(page, file, requirement);
        met += wf_flag_in(requirement, "met");
        if (!wf_flag_in(requirement, "met") && !wf_flag_in(requirement, "is_binding") &&
            !files_find(missing, "value", code))
            files_append(missing,
                         json_pack("{s:O s:s}", "value", code, "label", label_of(requirement)));
    }
    wf_put_flag(file, "has_missing", met < (int64_t)json_array_size(requirements));
    wf_put_flag(file, "can_waive", json_array_size(missing) > 0);
    wf_put(file, "missing", missing);
    wf_put_number(file, "met_count", met);
    wf_put_number(file, "requirement_count", (int64_t)json_array_size(requirements));
    wf_put_text(file, "sanction_part", page_render(page, "files_sanction.html", file));
    wf_put_text(file, "evidence_part", page_render(page, "files_evidence.html", file));
    return true;
}
