/* Turns the numbers and codes that intake and renewal give about people into words for pages: dates, names of
 * endorsements, statuses, titles of lists, and the model of a person's row in a table.  A "kind" is the code of an
 * endorsement's category and age line, such as "FS-IMH".  The last functions send a spreadsheet as a download. */
#include "people.h"

#include "applications/applications.h"
#include "wf_category_names.h"

#include "people_texts.def"

enum { SHORT_LIST = 70 }; /* characters that fit a table's row */

int32_t people_int(const json_t *object, const char *name)
{
    return (int32_t)wf_number_in(object, name);
}

int32_t people_year(struct page *page)
{
    gint64 year = wf_date_to_civil(page->today).year;
    (void)g_ascii_string_to_signed(page_field(page, "year"), 10, 1980, 2199, &year, NULL);
    return (int32_t)year;
}

const char *people_day(struct page *page, const json_t *object, const char *name)
{
    return people_int(object, name) != 0 ? staff_day(page, people_int(object, name)) : "";
}

/* Like staff_day(), but with the month's name cut to three letters. */
const char *people_short_day(struct page *page, wf_date date)
{
    const char *day = staff_day(page, date), *month = day + strspn(day, "0123456789 ");
    return page_format(page, "%.*s%s", (int)(month - day) + 3, day, month + strcspn(month, " "));
}

const char *people_counted(struct page *page, int64_t count)
{
    return page_format(page, "%s", wf_counted(count, TEXT_PERSON, TEXT_PEOPLE));
}

const char *people_name(struct page *page, const json_t *person)
{
    const char *name = wf_text_in(person, "name");
    return name[0] ? name : page_format_text(page, TEXT_NAMELESS, {"id", wf_text_in(person, "id")});
}

const char *people_title(struct page *page, const json_t *endorsement)
{
    return wf_category_title(staff_edition(page), people_int(endorsement, "category"),
                             people_int(endorsement, "ageLine"));
}

const char *people_kind(struct page *page, int32_t category, int32_t age_line)
{
    return page_format(page, "%s-%s", wf_category_code(category),
                       age_line == ENDORSE__V1__AGE_LINE__ECMH ? "ECMH" : "IMH");
}

const char *people_kind_of(struct page *page, const json_t *endorsement)
{
    return people_kind(page, people_int(endorsement, "category"),
                       people_int(endorsement, "ageLine"));
}

const char *people_since(struct page *page, const json_t *endorsement)
{
    return wf_flag_in(endorsement, "isUndated") ? "" : people_day(page, endorsement, "since");
}

wf_date people_endorsed_on(const json_t *endorsement)
{
    return wf_flag_in(endorsement, "isStartAssumed") ? 0 : people_int(endorsement, "endorsedOn");
}

wf_date people_due(const json_t *endorsement)
{
    return wf_flag_in(endorsement, "isDueAssumed") ? 0 : people_int(endorsement, "dueOn");
}

bool people_is_active(const json_t *endorsement)
{
    return people_int(endorsement, "status") == PEOPLE_STATUS(ACTIVE);
}

json_t *people_kind_read(struct page *page, const char *code)
{
    for (int32_t line = ENDORSE__V1__AGE_LINE__IMH; line <= ENDORSE__V1__AGE_LINE__ECMH; line++) {
        for (int32_t category = 1; category < WF_CATEGORIES; category++) {
            if (strcmp(people_kind(page, category, line), code) == 0)
                return page_keep(page,
                                 json_pack("{s:i s:i}", "category", category, "ageLine", line));
        }
    }
    return page_keep(page, json_object());
}

const char *people_status(const json_t *endorsement)
{
    static const char *const statuses[] = {"",
                                           [PEOPLE_STATUS(ACTIVE)] = TEXT_ACTIVE,
                                           [PEOPLE_STATUS(LAPSED)] = TEXT_LAPSED,
                                           [PEOPLE_STATUS(INACTIVE_VOLUNTARY)] = TEXT_ON_LEAVE,
                                           [PEOPLE_STATUS(INACTIVE_SANCTION)] = TEXT_SANCTIONED,
                                           [PEOPLE_STATUS(ARCHIVED)] = TEXT_ARCHIVED,
                                           [PEOPLE_STATUS(EMERITUS)] = TEXT_EMERITUS};
    size_t status = (size_t)people_int(endorsement, "status");
    if (people_ending(endorsement))
        return people_ending(endorsement);
    if (wf_flag_in(endorsement, "hasMoved"))
        return wf_flag_in(endorsement, "wasSentBack") ? TEXT_SENT_BACK : TEXT_TRANSFERRED_AWAY;
    if (wf_flag_in(endorsement, "isGivenUp"))
        return TEXT_WAS_GIVEN_UP;
    if (wf_flag_in(endorsement, "hasEmergingEnded"))
        return TEXT_EMERGING_ENDED;
    if (wf_flag_in(endorsement, "isLifted"))
        return TEXT_INACTIVE;
    return status < G_N_ELEMENTS(statuses) ? statuses[status] : "";
}

const char *people_need(const char *code)
{
    static const struct wf_value needs[] = {{"submission", TEXT_NEED_FORM},
                                            {"training", TEXT_NEED_TRAINING},
                                            {"training-diversity", TEXT_NEED_DIVERSITY},
                                            {"training-giving-rsc", TEXT_NEED_PROVIDING},
                                            {"rsc", TEXT_NEED_RSC},
                                            {"rsc-months", TEXT_NEED_MONTHS},
                                            {"renewal-fee", TEXT_NEED_FEE},
                                            {"reinstatement-fee", TEXT_NEED_RETURN_FEE},
                                            {"debt", TEXT_NEED_DEBT},
                                            {"code-of-ethics", TEXT_NEED_ETHICS},
                                            {"no-sanction", TEXT_NEED_STATEMENT},
                                            {"membership", TEXT_NEED_MEMBERSHIP},
                                            {"audit", TEXT_NEED_AUDIT},
                                            {NULL, TEXT_NEED_ENTRY}};
    return staff_look_up(needs, code);
}

const char *people_list_title(struct page *page, const char *list)
{
    static const struct wf_value lists[] = {{"endorsed", TEXT_EVERYONE},
                                            {"owing", TEXT_NOT_RENEWED},
                                            {"not-begun", TEXT_NOT_BEGUN},
                                            {"missing", TEXT_SOMETHING_MISSING},
                                            {"more-time", TEXT_MORE_TIME},
                                            {"late", TEXT_LATE},
                                            {"lapsed", TEXT_LAPSED},
                                            {"complete", TEXT_COMPLETE},
                                            {"leaving", TEXT_LEAVING},
                                            {"plan-refused", TEXT_PLAN_REFUSED},
                                            {"paid-unsent", TEXT_PAID_UNSENT},
                                            {"inactive", TEXT_INACTIVE},
                                            {"unlisted", TEXT_UNLISTED},
                                            {"held", TEXT_HELD},
                                            {"to-confirm", TEXT_TO_CONFIRM},
                                            {"noticed", TEXT_NOTICED},
                                            {"audited", TEXT_AUDITED},
                                            {"to-decide", TEXT_TO_DECIDE},
                                            {"to-check", TEXT_TO_CHECK},
                                            {"unreachable", TEXT_UNREACHABLE},
                                            {"imported", TEXT_IMPORTED},
                                            {"renewed", TEXT_RENEWED_FOR},
                                            {"lapsed-in", TEXT_LAPSED_IN},
                                            {"reopened", TEXT_REOPENED},
                                            {"return-fee", TEXT_RETURN_UNPAID},
                                            {"return-paid", TEXT_RETURN_PAID},
                                            {"arrived", TEXT_ARRIVED},
                                            {"unsettled", TEXT_UNSETTLED},
                                            {"money-left", TEXT_MONEY_LEFT},
                                            {"debt", TEXT_IN_DEBT},
                                            {"fee-noted", TEXT_FEE_NOTED},
                                            {"died", TEXT_DIED_ELSEWHERE},
                                            {"completed", TEXT_JUST_RENEWED},
                                            {NULL, NULL}};
    const char *title = staff_look_up(lists, list);
    return title ? page_format_text(page, title,
                                    {"year", page_format(page, "%d", (int)people_year(page))})
                 : people_deadline_title(list);
}

const char *people_unreachable(const json_t *person)
{
    if (wf_flag_in(person, "hasDied"))
        return TEXT_HAS_DIED;
    if (!wf_text_in(person, "email")[0])
        return TEXT_NO_EMAIL;
    return wf_number_in(person, "bouncedAt") > wf_number_in(person, "addressedAt") ? TEXT_BOUNCED
                                                                                   : "";
}

static json_t *endorsement_model(struct page *page, const json_t *endorsement)
{
    return json_pack("{s:s s:s s:s s:s s:s s:b s:s s:s s:s s:b}", "first_on",
                     people_endorsed_on(endorsement) &&
                             people_endorsed_on(endorsement) < people_int(endorsement, "since")
                         ? people_day(page, endorsement, "endorsedOn")
                         : "",
                     "reopened", wf_text_in(endorsement, "reopened"), "endorsement",
                     people_title(page, endorsement), "kind", people_kind_of(page, endorsement),
                     "status", people_status(endorsement), "is_active",
                     people_is_active(endorsement), "since", people_since(page, endorsement),
                     "until", people_day(page, endorsement, "heldUntil"), "form_on",
                     people_day(page, endorsement, "formOn"), "is_emerging",
                     wf_flag_in(endorsement, "isEmerging"));
}

/* What to say where the name of the stage would mislead; or NULL. */
static const char *stage_caveat(const json_t *person)
{
    const char *stage = wf_text_in(person, "stage");
    if (strcmp(stage, "complete") == 0 &&
        staff_find(json_object_get(person, "endorsements"), "isMissed", json_true()))
        return TEXT_PARTLY_LAPSED;
    if (strcmp(stage, "complete") == 0 && wf_flag_in(person, "isAuditFailed"))
        return TEXT_FAILED_AN_AUDIT;
    bool lacks_only_release = strcmp(stage, "missing") == 0 && !wf_text_in(person, "missing")[0];
    return (strcmp(stage, "late") == 0 || lacks_only_release) && wf_flag_in(person, "isUnreleased")
               ? TEXT_NOT_RELEASED
               : NULL;
}

const char *people_stage(struct page *page, const json_t *person)
{
    const char *caveat = stage_caveat(person);
    return caveat ? caveat : people_list_title(page, wf_text_in(person, "stage"));
}

const char *people_still_missing(struct page *page, const json_t *person)
{
    const char *missing = wf_text_in(person, "missing"), *awaited = wf_text_in(person, "awaited");
    if (!awaited[0])
        return missing;
    return page_format_text(page, missing[0] ? TEXT_MISSING_AND_AWAITED : TEXT_AWAITED,
                            {"missing", missing}, {"awaited", awaited});
}

json_t *people_row_model(struct page *page, const json_t *person)
{
    static const struct wf_value tones[] = {
        {"complete", "ok"},   {"late", "bad"},      {"lapsed", "bad"},   {"not-begun", "watch"},
        {"missing", "watch"}, {"inactive", "none"}, {"leaving", "none"}, {NULL, ""}};
    const json_t *held = json_object_get(person, "endorsements");
    const char *stage = wf_text_in(person, "stage");
    json_t *row = json_pack("{s:o}", "endorsements", staff_models(page, held, endorsement_model));
    wf_time reminds_at = wf_number_in(person, "remindsAt");
    wf_put_text(row, "id", wf_text_in(person, "id"));
    wf_put_text(row, "name", people_name(page, person));
    wf_put_text(row, "email", wf_text_in(person, "email"));
    wf_put_text(row, "town", wf_text_in(person, "place"));
    wf_put_flag(row, "has_namesake", wf_flag_in(person, "hasNamesake"));
    wf_put(row, "linked", json_incref(json_object_get(person, "linked")));
    wf_put_flag(row, "is_only_named", wf_flag_in(person, "isOnlyNamed"));
    wf_put_text(row, "unreachable", people_unreachable(person));
    wf_put_text(row, "stage", people_stage(page, person));
    wf_put_text(row, "tone", stage_caveat(person) ? "watch" : staff_look_up(tones, stage));
    wf_put_text(row, "awaited", wf_text_in(person, "awaited"));
    wf_put_text(row, "missing",
                strcmp(stage, "not-begun") == 0 ? "" : wf_text_in(person, "missing"));
    wf_put_text(row, "extended",
                strcmp(stage, "more-time") == 0 ? people_day(page, person, "finishBy") : "");
    wf_put_flag(row, "signature_waits", people_int(person, "doubtedSince") != 0);
    wf_put(row, "notices", people_notice_models(page, person));
    wf_put_flag(row, "lacks_much", strlen(wf_text_in(person, "missing")) > SHORT_LIST);
    wf_put_text(row, "reminded",
                wf_text_in(person, "email")[0] ? people_day(page, person, "remindedOn") : "");
    wf_put_text(row, "reminds_at",
                reminds_at ? staff_undo_clock(page, reminds_at, WF_UNDO_PLAIN) : "");
    return row;
}

json_t *people_row_models(struct page *page, const json_t *people)
{
    return staff_models(page, people, people_row_model);
}

const char *people_shares(struct page *page, const int64_t counts[static 3],
                          const char *const labels[static 3])
{
    json_t *shares = json_array();
    json_int_t total = 0;
    for (int i = 0; i < 3; i++) {
        wf_append(shares, json_pack("{s:i s:I s:I s:s}", "place", i, "from", total, "count",
                                    (json_int_t)counts[i], "label", labels[i]));
        total += counts[i];
    }
    json_t *model = page_keep(page, json_pack("{s:o s:I}", "shares", shares, "total", total));
    return total > 0 ? page_render(page, "people_shares.html", model) : "";
}

enum wf_sheet_format people_format(struct page *page)
{
    return strcmp(page_field(page, "format"), "csv") == 0 ? WF_SHEET_CSV : WF_SHEET_XLSX;
}

void people_download_file(struct page *page, const char *name, enum wf_sheet_format format,
                          struct wf_bytes file)
{
    if (file.length == 0) {
        page_report_failure(page, "why=%s", "the spreadsheet could not be made");
        page_problem(page, NULL, TEXT_NO_SHEET);
        page_show(page, "people_lists.html", TEXT_LISTS, json_object());
        return;
    }
    staff_download(page,
                   page_format(page, "%s-%s-%s.%s", page->association, name,
                               staff_iso(page, page->today),
                               format == WF_SHEET_CSV ? "csv" : "xlsx"),
                   wf_sheet_media_type(format), file);
}

void people_download(struct page *page, const char *name, struct wf_sheet **sheet)
{
    struct wf_buffer file = {0};
    if (wf_sheet_write(*sheet, people_format(page), &file, &(struct wf_error){0}))
        wf_buffer_clear(&file);
    people_download_file(page, name, people_format(page), wf_buffer_bytes(&file));
    wf_buffer_fini(&file);
    wf_sheet_free(sheet);
}
