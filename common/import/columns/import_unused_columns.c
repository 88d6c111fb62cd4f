/* Judges a date, an email address, a yes or no, or a percentage in a column that the import does not use.  Such a cell
 * is a question for the coordinator if it may be meant in place of a used column, its "rival", as "New expiration date"
 * may be.  It is also one if its heading speaks of standing, money, or being listed.
 *
 * import_unused_survey() classifies the columns once, and import_unused_read() looks at one cell.  Cells of other forms
 * are left to import_note_columns.c. */
#include "import_reading.h"
#include "wf_bare.h"

#include "wf_email.h"

#include <string.h>

#include "import_reading_texts.def"

#define WHEN "date|day|time|on|at|of|utc|gmt|s"
#define EXPIRY "until|thru|through|expires|expiry|expiration|exp|due|valid"
#define BANKED "deposit|deposited|received|receipt|posted|posting|post|entered|entry|cleared"

/* ---- headings ---- */

/* What Wild Apricot and MemberClicks export for everyone. */
static const char exported[] =
    "subscribedtoemails|optedin|eventannouncements|memberemailsandnewsletters|"
    "emaildeliverydisabled|emaildeliverydisabledautomatically|receivingemailsdisabled|"
    "administrationaccess|administratorrole|accesstoprofilebyothers|photoalbumsenabled|"
    "termsofuseaccepted|donor|eventregistrant|renewaldatelastchanged|levellastchanged|"
    "membersince|membershipenabled|balance|totaldonated|creationdate|keycontact|autorenew";

/* Every word has to be known, since "Removed from newsletter and registry" is about more than a newsletter. */
static bool is_of_profile(const char *words)
{
    return import_rank(words, exported) ||
           import_has_only(words,
                           "birth|birthday|birthdate|dob|born|gender|sex|initial|mi|suffix|region|"
                           "newsletter|newsletters|join|joined|hire|hired|updated|modified|created|"
                           "bday|login|student|bilingual|volunteer",
                           WHEN "|middle|last|profile|record|member|subscribed|to") ||
           import_has_only(words, "license|licensed|licensure",
                           WHEN "|" EXPIRY "|issued|type|number|no");
}

/* MemberClicks puts its own headings in brackets. */
static bool has_harmless_words(const char *heading, const char *words)
{
    return is_of_profile(words) || (*heading == '[' && g_str_has_suffix(heading, "]")) ||
           import_rank(words,
                       "groupparticipation|subscriptionsource|updatedby|profilelastupdatedby|"
                       "membershiplevel|membertype|membershiptype|memberrole|"
                       "memberrenewaltype|detailstoshow|memberbundleidoremail|"
                       "directorylistingtext|username|password") ||
           import_has_only(words,
                           "title|prefix|salutation|nickname|name|degree|degrees|education|"
                           "discipline|profession|occupation|position|department|workplace|"
                           "language|languages|race|ethnicity|website|fax|cell|shirt",
                           "preferred|maiden|highest|level|of|job|work|professional|primary|spoken|"
                           "phone|number|s|t|size");
}

static bool is_harmless(const struct import_reading *reading, const char *words)
{
    enum import_kind kind = reading->answers->kind;
    if (is_of_profile(words))
        return true;
    if (kind < IMPORT_PAYMENTS)
        return import_has_only(words, "paid|payment|renewed", WHEN "|last|dues") ||
               import_rank(words, "lastrenewal|lastrenewaldate");
    if (kind == IMPORT_HOURS)
        return import_has_only(words, "leave|registration|registered|submitted|entered|approved",
                               WHEN) &&
               !import_rank(words, "onleave|leave|leavedate");
    /* A deposit date is harmless if the date in use is that of the check or the payment. */
    g_autofree char *used = import_words(import_heading(reading, IMPORT_DATE));
    return import_has_only(words, EXPIRY "|available|transfer|payout|invoice|closing",
                           WHEN "|renewal|renewed|member|membership|card|automatic|effective") ||
           (import_has_any(used, "check|cheque|paid|payment") &&
            import_has_only(words, BANKED, WHEN "|bank"));
}

/* Someone else's address, or a further one that does not replace the first. */
static bool is_other_address(const char *words)
{
    return import_rank(words, "updatedby") ||
           (!import_has_any(words, "new|updated|current|correct|corrected|changed") &&
            import_has_any(words, "supervisor|provider|employer|agency|manager|trainer|host|"
                                  "emergency|billing|to|receipt|customer|bundle|username|work|home|"
                                  "personal|primary|alternate|secondary|other|2|boss|director|"
                                  "assistant|advisor|reviewer|sponsor|spouse|partner|parent"));
}

bool import_heading_rules_out_guess(const char *heading, enum import_kind kind)
{
    g_autofree char *words = import_words(heading);
    return has_harmless_words(heading, words) || is_other_address(words) ||
           import_needs_question(heading, kind) ||
           import_has_any(words, "email|mail|net|fee|tax|organization|company|city|town|birth*|"
                                 "b day|appli*|exam|graduat*|hire*|contacted|" EXPIRY);
}

/* The used column whose dates this one may be meant to replace, or IMPORT_COLUMN_COUNT. */
static enum import_column rival_of(const char *words, enum import_kind kind)
{
    if (kind >= IMPORT_PAYMENTS)
        return IMPORT_DATE;
    if (import_has_any(words, EXPIRY "|renewal"))
        return kind == IMPORT_ENDORSEMENTS && import_has_any(words, "member|membership|dues")
                   ? IMPORT_MEMBER_UNTIL
                   : IMPORT_UNTIL;
    return kind == IMPORT_ENDORSEMENTS &&
                   import_has_only(words, "endorsed|endorsement|earned|awarded|issued|effective",
                                   WHEN "|new|corrected|original|first|since")
               ? IMPORT_ENDORSED
               : IMPORT_COLUMN_COUNT;
}

/* ---- cells ---- */

enum form { OTHER, EMPTY, YES, NO, MARK /* may be either */, DAY, ADDRESS };

static wf_date day_in(const struct import_reading *reading, const char *text)
{
    wf_date day = 0, other = 0;
    enum bare_day_result read = bare_day(text, reading->dates, &day, &other);
    return read == BARE_DAY_GOOD || read == BARE_DAY_EITHER ? day : 0;
}

/* Classifies a cell. A date may have either order of month and day, whatever other columns use. */
static enum form form_of(const char *text)
{
    wf_date day = 0, other = 0;
    if (!*text || strcmp(text, "-") == 0)
        return EMPTY;
    if (strchr(text, '@') && !strchr(text, ' '))
        return ADDRESS;
    if ((strpbrk(text + 1, "-/ ") || strchr(text, '.') != strrchr(text, '.')) &&
        !strchr(text, '$') && bare_day(text, WF_ORDER_UNKNOWN, &day, &other) != BARE_DAY_WRONG)
        return DAY;
    g_autofree char *words = import_words(text);
    if (strcmp(text, "0") == 0 || import_rank(words, "no|n|false"))
        return NO;
    if (strcmp(text, "1") == 0 || strcmp(text, "✓") == 0 || strcmp(text, "✔") == 0 ||
        (import_rank(words, "yes|y|x|true") && !strchr(text, '?')))
        return YES;
    return !words[1] || g_str_has_prefix(words, " yes ") || g_str_has_prefix(words, " no ") ? MARK
                                                                                            : OTHER;
}

static const char *about_of(const struct import_reading *reading, const char *heading,
                            enum form form)
{
    return import_shape(reading, heading, form == DAY ? "date" : "email");
}

/* ---- the list as a whole ---- */

static bool is_used(const struct import_reading *reading, size_t index)
{
    bool is_in_use = false;
    for (int column = 0; column < IMPORT_COLUMN_COUNT; column++) /* "Paid" may hold another day */
        is_in_use |= reading->list->columns[column] == (int32_t)index &&
                     (column != IMPORT_PAID || reading->answers->kind != IMPORT_PAYMENTS);
    return is_in_use;
}

/* Under "Still endorsed?" a yes is good news, and under "Opt out" a no.  Under other headings either may be. */
static void survey_marks(const struct import_reading *reading, size_t index, const char *words,
                         struct import_unused *column)
{
    column->is_yes_good = import_has_only(
        words,
        "current|member|endorsed|consent|passed|list|listed|publish|public|registry|online|show",
        "still|is|currently|to|be|on|in|the|exam|name|directory|website|y|n");
    column->is_no_good = import_has_only(words, "opt out|opted out|do not|unlisted|hide|removed",
                                         "opt|opted|out|do|not|of|from|the|registry|directory|list|"
                                         "publish|email|mail|contact|call|name|y|n");
    for (size_t row = reading->list->header + 1; row < wf_table_rows(reading->table); row++) {
        const char *text = wf_table_cell(reading->table, row, index);
        column->has_yes |= column->is_yes_good && !column->has_yes && form_of(text) == YES;
        column->is_counting |=
            *text && !text[strspn(text, "0123456789")] && (text[1] || *text > '1');
    }
}

/* In a list of endorsed people, a plain "Paid on" may be about anything. */
static void survey_joining(enum import_kind kind, const char *words, struct import_unused *column)
{
    if (kind != IMPORT_MEMBERSHIPS &&
        (kind != IMPORT_ENDORSEMENTS || !import_has_any(words, "member|membership|dues")))
        return;
    column->is_of_term =
        import_has_only(words, "paid|payment|renewed|bought|purchase|purchased|start|started",
                        WHEN "|member|membership|dues");
    column->is_joining = column->is_of_term ||
                         import_has_only(words, "since|join|joined", WHEN "|member|membership");
}

/* If the coordinator chose to use this column in place of its rival, notes that in `reading->preferred`, which holds
 * the column's index plus 1. */
static void take_answer(struct import_reading *reading, size_t index, const char *heading,
                        enum form form, enum import_column rival)
{
    const struct import_question question = {
        .code = "column-unclear", .about = about_of(reading, heading, form), .text = TEXT_TWO_FIT};
    if (rival == IMPORT_COLUMN_COUNT ||
        g_strcmp0(import_answer_or_last(reading, &question), "use") != 0)
        return;
    reading->preferred[rival] = index + 1;
    import_remember(reading, &question, "use",
                    import_format_text(reading->list, TEXT_USE_COLUMN, {"column", heading}));
}

/* The workspace's own downloads say how far each renewal is, which follows from the record.  A list is such a download
 * if it has all four of these headings, whose ranks set bits 1 to 4 of `found`. */
#define DOWNLOADED "renewal|stillmissing|lastreminder|lastdaytorenew"
static bool is_download(const struct import_reading *reading)
{
    unsigned found = 0;
    for (size_t index = 0; index < wf_table_cells(reading->table, reading->list->header); index++) {
        g_autofree char *words =
            import_words(wf_table_cell(reading->table, reading->list->header, index));
        found |= 1u << import_rank(words, DOWNLOADED);
    }
    return found >> 1 == 0xf;
}

void import_unused_survey(struct import_reading *reading)
{
    enum import_kind kind = reading->answers->kind;
    bool is_own_download = is_download(reading);
    for (size_t index = 0; index < wf_table_cells(reading->table, reading->list->header); index++) {
        const char *heading = wf_table_cell(reading->table, reading->list->header, index),
                   *title = import_column_title(reading->table, reading->list, index);
        g_autofree char *words = import_words(heading);
        struct import_unused *column = &reading->unused[index];
        if (is_used(reading, index) || import_answer(reading->answers->columns, heading) ||
            (is_own_download && import_rank(words, DOWNLOADED)))
            continue;
        column->is_watched = !is_harmless(reading, words);
        column->may_have_news = !has_harmless_words(heading, words);
        column->may_have_email = !is_other_address(words);
        column->is_start = kind == IMPORT_MEMBERSHIPS &&
                           import_has_only(words, "start|started|since", WHEN "|member|membership");
        survey_joining(kind, words, column);
        column->is_percent =
            strchr(heading, '%') || import_has_any(words, "percent|percentage|pct");
        column->rival = rival_of(words, kind);
        if (column->is_watched && kind < IMPORT_PAYMENTS)
            survey_marks(reading, index, words, column);
        take_answer(reading, index, title, DAY, column->rival);
        take_answer(reading, index, title, ADDRESS, IMPORT_EMAIL);
    }
}

/* ---- one row ---- */

static void ask_which(const struct import_reading *reading, struct import_row *row, size_t index,
                      enum form form, enum import_column rival)
{
    size_t preferred = reading->preferred[rival];
    const char *heading = import_column_title(reading->table, reading->list, index),
               *used = preferred ? import_column_title(reading->table, reading->list, preferred - 1)
                                 : import_heading(reading, rival),
               *seen = import_format_column_quote(reading, heading,
                                                  wf_table_cell(reading->table, row->index, index));
    (void)import_choose(
        reading, row,
        &(struct import_question){
            .code = "column-unclear",
            .about = about_of(reading, heading, form),
            .text = import_format_text(reading->list,
                                       !*used        ? TEXT_WHETHER_COLUMN
                                       : form == DAY ? TEXT_WHICH_DAY_COLUMN
                                                     : TEXT_WHICH_COLUMN,
                                       {"seen", seen}, {"used", used}),
            .choices = {
                {"import",
                 import_format_text(reading->list, TEXT_COLUMN_HARMLESS, {"column", heading})},
                {preferred ? NULL : "use",
                 import_format_text(reading->list, TEXT_USE_COLUMN, {"column", heading})}}});
}

/* Whether a cell that is neither a date nor an address is worth a look.  In hours, a percentage below 100 is.  In
 * lists of endorsed people and members, a yes or a no is unless it is the good news for its column, and an unclear
 * mark always is.  Any other cell, even an empty one, is if other rows have a good yes there. */
static bool stands_out(const struct import_unused *column, enum import_kind kind, enum form form,
                       const char *text)
{
    if (kind == IMPORT_HOURS && (column->is_percent || g_str_has_suffix(text, "%")))
        return g_ascii_isdigit(*text) && g_ascii_strtod(text, NULL) < 100;
    if (kind >= IMPORT_PAYMENTS || (column->is_counting && g_ascii_isdigit(*text)))
        return false; /* import_note_columns.c asks about every word in payments and hours */
    return form == YES  ? !column->is_yes_good
           : form == NO ? !column->is_no_good
                        : form == MARK || column->has_yes;
}

/* Notes when the membership began. Both readings of an ambiguous date are kept, so that it decides
 * only what holds for both. */
static void read_joining(const struct import_reading *reading, struct import_row *row,
                         const struct import_unused *column, const char *text)
{
    wf_date day = 0, other = 0;
    enum bare_day_result read = bare_day(text, reading->dates, &day, &other);
    if (form_of(text) != DAY || (read != BARE_DAY_GOOD && read != BARE_DAY_EITHER))
        return;
    other = read == BARE_DAY_EITHER ? other : day;
    wf_date first = MIN(day, other), last = MAX(day, other);
    row->joined.first = row->joined.first ? MIN(row->joined.first, first) : first;
    row->joined.last = MAX(row->joined.last, last);
    row->joined.is_of_term |= column->is_of_term;
}

bool import_unused_read(const struct import_reading *reading, struct import_row *row, size_t index)
{
    const struct import_unused *column = &reading->unused[index];
    const char *text = wf_table_cell(reading->table, row->index, index);
    if (column->is_joining)
        read_joining(reading, row, column, text);
    if (!column->is_watched || row->is_left_out || import_status_covers(reading, row, index))
        return false;
    const char *heading = import_column_title(reading->table, reading->list, index);
    enum form form = form_of(text);
    if (form == ADDRESS) {
        /* Choosing one column settles the others, unless they were chosen too. */
        bool is_settled =
            reading->preferred[IMPORT_EMAIL] &&
            !import_answer_for(reading, "column-unclear", about_of(reading, heading, form));
        if (column->may_have_email && !is_settled && !wf_email_is_same(text, row->email))
            ask_which(reading, row, index, form, IMPORT_EMAIL);
    } else if (form == DAY && column->rival != IMPORT_COLUMN_COUNT) {
        if (day_in(reading, text) !=
            day_in(reading, import_cell(reading, row->index, column->rival)))
            ask_which(reading, row, index, form, column->rival);
    } else if (form == DAY) {
        if (!column->is_start || day_in(reading, text) > reading->answers->today)
            import_mark_read(reading, row, heading, text, about_of(reading, heading, form));
    } else if (stands_out(column, reading->answers->kind, form, text)) {
        import_mark_read(reading, row, heading, text, import_form(reading, heading, text));
    } else {
        return false;
    }
    return true;
}
