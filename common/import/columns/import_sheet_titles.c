/* Decides whether the title of an imported list, its sheet's name, or a note may change what the rows mean, as "Lapsed
 * members" does.  Such a text is a question if it is "weighty": if it speaks of standing, money, or being listed.
 * Otherwise it is skipped, and the trial (the import's dry run) says so.  In the title of a list of payments, any
 * unknown word is a question, since it may say that the money is for something else. */
#include "import_reading.h"

#include <string.h>

#include "import_reading_texts.def"

#define ENDORSEMENT                                                                                \
    "endorsement|endorsements|imh|ecmh|iecmh|e|infant|early|childhood|mental|health|"

static const char harmless_anywhere[] =
    "sheet|hoja|tab|table|page|data|values|list|report|export|exported|import|download|leftovers|"
    "csv|master|main|all|current|updated|printed|generated|created|form|responses|"
    "a|the|our|of|as|on|at|in|for|from|to|through|and|s|st|nd|rd|th|am|pm|"
    "date|dates|year|annual|fiscal|fy|q|quarter|month|spring|summer|fall|winter|"
    "january|february|march|april|may|june|july|august|september|october|november|december|"
    "jan|feb|mar|apr|jun|jul|aug|sep|sept|oct|nov|dec";
/* Harmless title words by kind of list. Of the fees, only "renewal" is harmless: a title "Late
 * fees" changes what its rows pay for. */
static const char *const harmless_by_kind[IMPORT_KIND_COUNT] = {
    [IMPORT_ENDORSEMENTS] = ENDORSEMENT "endorsed|endorsees|people|professionals|registry|roster|"
                                        "directory|active|family|associate|associates|specialist|"
                                        "specialists|mentor|mentors|ifa|ifs|imhs|imhm|ecfa|ecfs|"
                                        "ecmhs|ecmhm",
    [IMPORT_MEMBERSHIPS] = "member|members|membership|memberships|dues|people|contacts|profiles|"
                           "roster|directory|active|paid|renewed",
    [IMPORT_PAYMENTS] = ENDORSEMENT "payment|payments|fee|fees|renewal|renewals|paid|received|"
                                    "check|checks|cheques|deposit|deposits|transactions|activity|"
                                    "paypal|stripe",
    [IMPORT_HOURS] = ENDORSEMENT "hours|training|trainings|workshop|workshops|webinar|webinars|"
                                 "attended|attendance|attendees|participants|completed|log|zoom"};

static const char weighty[] =
    "standing|status|active|inactiv*|deactiv*|endorsed|endorsement|member|membership|laps*|renew*|"
    "nonrenew*|nonmember*|dnr|reinstat*|expir*|leave|leaves|left|leaving|quit|quits|quitting|gone|"
    "sabbatical|retir*|resign*|moves|moving|relocat*|transfer*|license|complain*|probation*|"
    "suspen*|sanction*|revo*|investigat*|hold|ended|ending|stop*|discontinu*|terminat*|cancel*|"
    "drop*|declin*|past|old|prospect*|candidate*|trial|withdr*|wait*|baja|needs|lacks|missing|"
    "hours|hrs|passed|passing|die|dies|dying|death*|deceas*|decd|obit*|funeral|hospice|memori*|"
    "in memory|the late|killed|heaven|falleci*|murió|pay|pays|paying|paid|payment*|fee|fees|dues|"
    "due|overdue|owe|owed|owing|check|checks|cheque*|cash|invoic*|balance|amount|money|credit|"
    "discount*|scholarship*|comp|comped|waive*|free|half|rest|partial*|installment*|short|refund*|"
    "donors|pago|debe|list|listed|listing|unlist*|delist*|dnl|registry|directory|publish*|"
    "unpublish*|public|publicly|private*|privacy|confidential*|anonym*|hide|hidden|remov*|delet*|"
    "consent*|permission|safety|site|upgrad*|now|changed|mistake*|wrong|bad|missed|pd|ck|chk|"
    "exclud*|omit*|off|website|opt|opts|opted|opting|optout*|no|non|not|never|t|dont|wont|false";
static const char *const weighty_in[IMPORT_KIND_COUNT] = {
    "", "",
    "type|kind|category|purpose|for|fund|campaign|item|plan|product|origin|event|details|"
    "account|class|gala|back|twice|again|covers|includes|split",
    "type|kind|attend|came|late|early|registered|registrants|registration|signed|sign|signups|"
    "missed|"
    "shows|noshows|absentees|postponed|rescheduled|planned|upcoming|only|hour|hours|minutes"};

bool import_needs_question(const char *text, enum import_kind kind)
{
    g_autofree char *words = import_words_without_idioms(text);
    bool is_weighty =
        strpbrk(text, "$@") || import_has_any(words, weighty) ||
        (kind == IMPORT_ENDORSEMENTS && import_speaks_of_listing(text)) ||
        (*weighty_in[kind] && import_has_any(words, weighty_in[kind])) ||
        (kind == IMPORT_PAYMENTS && (import_names_fee(words) || import_names_other(words)));
    for (enum import_kind any = 0; any < IMPORT_KIND_COUNT; any++)
        is_weighty |= import_has_warning_word(text, any);
    return is_weighty;
}

/* A new text of the words that an ordinary title of this kind of list does not have. */
static char *unusual_words(const struct import_reading *reading, const char *text)
{
    GString *rest = g_string_new(strchr(text, '?') ? "?" : "");
    const struct wf_association *policy = reading->answers->policy;
    g_autofree char *names = policy ? g_strjoin(" ", policy->id, policy->name, NULL) : g_strdup(""),
                    *own = import_words(names), *words = import_words(text);
    g_auto(GStrv) each = g_strsplit_set(words, " 0123456789", 0);
    for (char **word = each; *word; word++) {
        g_autofree char *spaced = import_words(*word);
        if (**word && !import_rank(*word, harmless_anywhere) &&
            !import_rank(*word, harmless_by_kind[reading->answers->kind]) && !strstr(own, spaced))
            (void)g_string_append(rest, spaced);
    }
    return g_string_free(rest, FALSE);
}

bool import_title_is_harmless(const struct import_reading *reading, const char *text)
{
    g_autofree char *rest = unusual_words(reading, text);
    return !*rest;
}

bool import_line_needs_question(const struct import_reading *reading, const char *text)
{
    enum import_kind kind = reading->answers->kind;
    g_autofree char *rest = unusual_words(reading, text);
    return *rest && (import_has_warning_word(text, kind) || import_needs_question(rest, kind));
}

/* Records the assumption that a title changes nothing, with `text` as its remark.  NULL: the title needs a question,
 * or the coordinator has answered about it. */
static struct import_remark *assume_harmless(const struct import_reading *reading,
                                             const char *title, const char *text)
{
    const char *about = import_format_text(reading->list, "under {{heading}}",
                                           {"heading", import_short(reading->list, title, 200)});
    bool asks = reading->answers->kind == IMPORT_PAYMENTS
                    ? !import_title_is_harmless(reading, title)
                    : import_line_needs_question(reading, title);
    return asks ? NULL : import_assume(reading, 0, "whole-list", about, text);
}

const char *import_sheet_name_read(const struct import_reading *reading, const char *name)
{
    if (import_title_is_harmless(reading, name))
        return NULL;
    const char *text = import_format_text(reading->list, TEXT_IS_SHEET, {"sheet", name});
    return import_is_outdated(name) || !assume_harmless(reading, name, text) ? name : NULL;
}

/* Programs and people name files as they like, so here only known words are a warning. */
bool import_file_name_warns(const struct import_answers *answers)
{
    const char *name = answers->file_name ? answers->file_name : "";
    g_autofree char *words = import_words(name);
    return import_has_warning_word(name, answers->kind) ||
           (answers->kind == IMPORT_PAYMENTS && import_names_other(words)) ||
           (answers->kind >= IMPORT_PAYMENTS &&
            import_has_any(words, "refunds|returns|chargebacks|shows|noshows|absentees|"
                                  "registrants|signups|invoices"));
}

/* Reads the cells above the header as the list's title.  In Zoom's report they describe the meeting, whose topic is
 * read as each row's title, so only a warning word counts there. */
const char *import_title_read(const struct import_reading *reading)
{
    struct import_list *list = reading->list;
    g_autoptr(GString) all = g_string_new(NULL), odd = g_string_new(NULL);
    for (size_t row = 0; row < list->header; row++) {
        for (size_t index = 0; index < wf_table_cells(reading->table, row); index++) {
            const char *text = wf_table_cell(reading->table, row, index);
            if (*text)
                g_string_append_printf(all, "%s%s", all->len ? " / " : "", text);
            if (list->is_of_meeting ? import_has_warning_word(text, reading->answers->kind)
                                    : !import_title_is_harmless(reading, text))
                g_string_append_printf(odd, "%s%s", odd->len ? " / " : "", text);
        }
        if (list->is_of_meeting)
            import_remark(list, wf_table_row_number(reading->table, row), TEXT_ABOVE_PEOPLE);
    }
    const char *title = odd->len || list->is_of_meeting ? odd->str : all->str,
               *text = import_format_text(list, TEXT_IS_TITLE,
                                          {"text", import_short(list, all->str, 400)});
    return *title && !assume_harmless(reading, title, text) ? import_short(list, title, 200) : NULL;
}
