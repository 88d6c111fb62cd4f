/* Reads which fee a payment of an imported list is for, and for whom, from a text such as "Renewal for Ana Sample".
 * The words that name a fee, the filler words, and the payer's own name count as understood.  What is left may be
 * another person's name, which raises the question whose payment it is.  A payment that is only for something else,
 * such as a conference, is left out. */
#include "import_entries_on_record.h"
#include "import_reading.h"

#include <string.h>

#include "import_reading_texts.def"

static const char *const fees[] = {[IMPORT_FOR_RENEWAL] = "renewal|renewals|renew|renewing",
                                   [IMPORT_FOR_LATE] = "late",
                                   [IMPORT_FOR_REINSTATEMENT] =
                                       "reinstatement|reinstate|reactivation",
                                   [IMPORT_FOR_APPLICATION] = "application",
                                   [IMPORT_FOR_REGISTRATION] = "registration",
                                   [IMPORT_FOR_PROCESSING] = "processing"};
static const char other_purposes[] =
    "conference|ticket|tickets|donation|gift|workshop|training|webinar|"
    "sponsor|sponsorship|book|shirt|member|membership|dues";
/* These say nothing about whether a fee counts, or for whom. */
static const char fillers[] =
    "fee|fees|payment|paid|check|cheque|cash|card|credit|online|website|invoice|order|annual|"
    "yearly|"
    "year|this|my|the|a|of|on|by|and|for|behalf|s|e|thanks|thank|you|endorsement|endorsements|"
    "endorsed|imh|ecmh|iecmh|infant|early|childhood|mental|health|family|associate|specialist|"
    "mentor|reflective|supervisor|clinical|policy|research|faculty|ifa|ifs|ifrs|imhs|imhm|ecfa|"
    "ecfs|"
    "ecfrs|ecmhs|ecmhm|ers|c|p|r|f|rf";

/* Counts the fees that the words name, and sets *purpose. "Conference registration" names none, and
 * "application processing" only one. */
static unsigned fees_in(const char *words, enum import_purpose *purpose)
{
    unsigned count = 0;
    for (unsigned fee = IMPORT_FOR_RENEWAL; fee < G_N_ELEMENTS(fees); fee++) {
        bool is_application_fee = fee > IMPORT_FOR_APPLICATION;
        if (!import_has_any(words, fees[fee]) ||
            (is_application_fee && import_has_any(words, other_purposes)))
            continue;
        count += !(is_application_fee && count && *purpose == IMPORT_FOR_APPLICATION);
        *purpose = (enum import_purpose)fee;
    }
    return count;
}

bool import_names_fee(const char *words)
{
    enum import_purpose purpose = IMPORT_FOR_UNSAID;
    return fees_in(words, &purpose) > 0;
}

bool import_names_other(const char *words)
{
    return import_has_any(words, other_purposes);
}

/* ---- the words that are left ---- */

struct rest {
    bool has_any;     /* some word is not understood */
    const char *name; /* of someone besides the payer, or NULL */
};

/* Whether every part of `word` is a filler, names a fee, is a code with digits, or is among the words of `own`.
 * Four or more letters before the digits, as in "sample2", make a word and not a code. */
static bool is_understood(const char *word, const char *own)
{
    g_autofree char *words = import_words(word);
    enum import_purpose purpose = IMPORT_FOR_UNSAID;
    for (char *at = words, *end; (end = strchr(at + 1, ' ')); at = end) {
        g_autofree char *one = g_strndup(at, (size_t)(end + 1 - at));
        bool is_code =
            strpbrk(one, "0123456789") && !g_regex_match_simple("^ [a-z]{4,}[0-9]+ $", one, 0, 0);
        (void)g_strdelimit(one, "0123456789", ' ');
        if (!is_code && !import_rank(one, fillers) && !strstr(own, one) && !fees_in(one, &purpose))
            return false;
    }
    return true;
}

/* Whether a run of words that are not understood looks like a person's name. It does in "Renewal for Ana Sample",
 * "ana sample's renewal", and "Renewal - Ana Sample", but not in "thanks for everything". */
static bool is_name(const char *run, bool follows_for, bool names_fee)
{
    g_autofree char *words = import_words(run);
    const char *last = strrchr(run, ' ');
    bool is_capital = g_unichar_isupper(g_utf8_get_char(run));
    if (import_has_any(words, "next|last|past|previous|both|two|me|myself") ||
        import_has_any(words, other_purposes))
        return false;
    return (follows_for && (is_capital || names_fee)) ||
           (names_fee && (g_str_has_suffix(words, " s ") ||
                          (is_capital && last && g_unichar_isupper(g_utf8_get_char(last + 1)))));
}

static const char *without_ending(GString *name)
{
    for (const char *const *end = (const char *const[]){".", "!", "'s", "’s", NULL}; *end; end++) {
        if (g_str_has_suffix(name->str, *end))
            (void)g_string_truncate(name, name->len - strlen(*end));
    }
    return name->str;
}

/* Finds the words of a purpose that are not understood, and a person's name among them. The names
 * of the payer and of the association count as understood. */
static struct rest find_leftover(const struct import_reading *reading, const struct import_row *row,
                                 const char *text, bool names_fee)
{
    const struct wf_association *policy = reading->answers->policy;
    g_autofree char *names = g_strjoin(" ", row->name, row->email, policy ? policy->id : "",
                                       policy ? policy->name : "", NULL),
                    *own = import_words(names), *ended = g_strconcat(text, " ", NULL);
    g_auto(GStrv) each = g_strsplit_set(ended, " ,;:()[]/\r\n\t", 0);
    g_autoptr(GString) run = g_string_new(NULL);
    struct rest rest = {false, NULL};
    bool follows_for = false, has_unknown_word = false;
    for (char **word = each; *word && !rest.name; word++) {
        /* A run includes the payer's own words, so that "Ben Mock" stays one name if Ada Mock paid. It counts only
         * if one of its words is not the payer's. */
        if (!is_understood(*word, " ")) {
            g_string_append_printf(run, "%s%s", run->len ? " " : "", *word);
            has_unknown_word |= !is_understood(*word, own);
            continue;
        }
        rest.has_any |= has_unknown_word;
        if (has_unknown_word && is_name(run->str, follows_for, names_fee))
            rest.name = import_short(reading->list, without_ending(run), 120);
        follows_for |= !g_ascii_strcasecmp(*word, "for") || !g_ascii_strcasecmp(*word, "behalf");
        has_unknown_word = false;
        (void)g_string_truncate(run, 0);
    }
    /* "Renewal x2" and "2 renewals" pay for more than one. */
    rest.has_any |=
        names_fee && g_regex_match_simple("(^|[ (]|[a-z]x)(x|×|\\*)?[2-9](x|×)?([ ),;]|\\.?$)",
                                          text, G_REGEX_CASELESS, 0);
    return rest;
}

/* Asks whether a payment is for the payer or for the person whom it names. A row with only an email
 * address takes the name instead, and both must then match one record. */
static void ask_whose(const struct import_reading *reading, struct import_row *row,
                      const char *heading, const char *text, const char *name)
{
    /* "For Ana Sample and Ben Mock" is a payment to split, and not one for the first name. */
    if (reading->answers->is_on_page && *row->name &&
        g_regex_match_simple("\\p{Lu}\\pL+(,|;| &|,? and) \\p{Lu}\\pL+ \\p{Lu}", text, 0, 0)) {
        if (!import_answer_for(reading, IMPORT_PAYMENT_FOR,
                               import_whom_for_key(reading->list, row)))
            import_ask_whom_for(reading->list, row,
                                import_format_column_quote(reading, heading, text));
        return;
    }
    row->meant_for = name;
    if (!*row->name) {
        row->name = name;
        return;
    }
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "payment-whose",
            .about = import_format_text(reading->list, "whose {{form}}",
                                        {"form", import_form(reading, heading, text)}),
            .text =
                import_format_text(reading->list, TEXT_WHOSE_PAYMENT,
                                   {"seen", import_format_column_quote(reading, heading, text)}),
            .choices = {
                {"named", import_format_text(reading->list, TEXT_FOR_NAMED, {"name", name})},
                {"payer", TEXT_FOR_PAYER}}});
    if (g_strcmp0(answer, "named") == 0) {
        row->name = name;
        row->email = row->given_id = "";
    }
}

bool import_purpose_takes_note(const struct import_reading *reading, struct import_row *row,
                               const char *heading, const char *text)
{
    g_autofree char *words = import_words(text);
    enum import_purpose purpose = IMPORT_FOR_UNSAID;
    unsigned fee_count = fees_in(words, &purpose);
    bool had_name = *row->name;
    struct rest rest = find_leftover(reading, row, text, fee_count > 0);
    if (fee_count == 1 && !row->purpose && (rest.name || !rest.has_any))
        row->purpose = purpose;
    if (rest.name)
        ask_whose(reading, row, heading, text, rest.name);
    if (rest.name && had_name)
        return true;
    /* If ask_whose() gave the row that name, its words now count as understood, so look again. */
    rest = rest.name ? find_leftover(reading, row, text, fee_count > 0) : rest;
    return !rest.has_any && strpbrk(words, "abcdefghijklmnopqrstuvwxyz") && fee_count <= 1 &&
           (!fee_count || purpose == row->purpose);
}

/* A text is taken only if it names one fee and nothing else: "Membership renewal" is a question. */
bool import_purpose_read(const struct import_reading *reading, struct import_row *row)
{
    const char *text = import_cell(reading, row->index, IMPORT_PURPOSE),
               *heading = import_heading(reading, IMPORT_PURPOSE);
    g_autofree char *words = import_words(text);
    if (!*text ||
        import_rank(words,
                    "payment|check|cheque|cash|card|creditcard|websitepayment|generalpayment|"
                    "mobilepayment|expresscheckoutpayment|charge")) {
        /* With no purpose in the row, the amount's heading may name it: "Late fee". */
        g_autofree char *column = import_words(import_heading(reading, IMPORT_AMOUNT));
        if (fees_in(column, &row->purpose) != 1 || import_names_other(column))
            row->purpose = IMPORT_FOR_UNSAID;
        return true;
    }
    const char *about = import_form(reading, heading, text);
    const char *meant = import_answer_for(reading, "purpose-unclear", about);
    bool is_other = import_has_any(words, other_purposes),
         /* "import" answers a note's question */
        is_answered = meant && !g_str_has_prefix(meant, "import");
    unsigned fee_count = fees_in(words, &row->purpose);
    if (fee_count == 0 && is_other && !is_answered && !import_has_any(words, "endorsement")) {
        import_leave_out(row, import_format_text(reading->list, TEXT_OTHER_PURPOSE,
                                                 {"text", import_short(reading->list, text, 200)}));
        return false;
    }
    struct rest rest = find_leftover(reading, row, text, fee_count > 0);
    if (fee_count == 1 && !is_other && !is_answered) {
        if (rest.has_any)
            import_note_judge(reading, row, heading, text);
        return true;
    }
    const char *answer = import_choose(
        reading, row,
        &(struct import_question){
            .code = "purpose-unclear",
            .about = about,
            .text = import_format_text(reading->list, TEXT_WHICH_FEE,
                                       {"text", import_short(reading->list, text, 200)}),
            .choices = {
                {"renewal", import_has_any(words, "late") ? TEXT_FOR_BOTH : TEXT_FOR_RENEWAL},
                {"late", TEXT_FOR_LATE},
                {"reinstatement", TEXT_FOR_REINSTATEMENT},
                {"application", TEXT_FOR_APPLICATION},
                {is_other && fee_count > 0 ? "part" : NULL, TEXT_FOR_FEE_AND_MORE}}});
    row->has_more_than_fee = g_strcmp0(answer, "part") == 0;
    for (unsigned fee = IMPORT_FOR_RENEWAL; answer && fee < G_N_ELEMENTS(fees); fee++)
        row->purpose = import_rank(answer, fees[fee]) ? (enum import_purpose)fee : row->purpose;
    if (rest.name)
        ask_whose(reading, row, heading, text, rest.name);
    return true;
}
