/* Makes the tokens by which the exam program keeps a paper from a reader who knows its writer, without learning who
 * either is.  A token is a keyed hash of one normalized fact, such as a person's ID or name, an employer, an address,
 * or a phone number.  Papers and readers each get a set, and a token in both sets is a conflict.  A relation is a
 * prefix in the hashed text: a writer gets "supervised-by" with their own name, and a reader gets it with the names of
 * their supervisors and acquaintances.  A companion is someone who worked on the writer's application.  See SPEC.md,
 * "Conflict tokens".
 *
 * A set holds at most 96 tokens. Staff and people come first, then what the application's entries name, then
 * nicknames, and last the short names of employers. Exam adds a token for the writer of each paper that a reader has
 * read. */
#include "conflict_tokens.h"

#include "conflict_short_name.h"
#include "redact_fold.h"
#include "wf_email.h"
#include "wf_names.h"
#include "wf_seal.h"
#include "wf_wipe.h"

#include "endorse/v1/exam.pb-c.h"

#include <string.h>

enum {
    PERSON = ENDORSE__V1__TOKEN_KIND__TOKEN_PERSON,
    EMPLOYER = ENDORSE__V1__TOKEN_KIND__TOKEN_EMPLOYER,
    ADDRESS = ENDORSE__V1__TOKEN_KIND__TOKEN_ADDRESS,
    PHONE = ENDORSE__V1__TOKEN_KIND__TOKEN_PHONE,
    MAIL_DOMAIN = ENDORSE__V1__TOKEN_KIND__TOKEN_MAIL_DOMAIN,
    AUTHOR = ENDORSE__V1__TOKEN_KIND__TOKEN_AUTHOR,
    PHONE_DIGITS_MIN = 7,
    PHONE_DIGITS = 10, /* only the last ones count, which leaves out a country code */
    NAME_PAIRS = 4
};

/* Appends a token to a list of at most INTAKE_PAPER_TOKENS, unless the list has it or is full. */
static void append(struct intake_paper_token *tokens, int32_t *count,
                   struct intake_paper_token token)
{
    for (int32_t i = 0; i < *count; i++) {
        if (memcmp(&tokens[i], &token, sizeof token) == 0)
            return;
    }
    if (*count < INTAKE_PAPER_TOKENS)
        tokens[(*count)++] = token;
}

static struct intake_paper_token token_of(const struct conflict_set *set, int32_t kind,
                                          const char *text)
{
    struct wf_buffer keyed = {0};
    struct intake_paper_token token = {.kind = kind};
    uint8_t digest[32];
    uint8_t kind_byte = (uint8_t)kind;
    wf_buffer_append(&keyed, &kind_byte, 1);
    wf_buffer_append(&keyed, "", 1);
    wf_buffer_append(&keyed, text, strlen(text));
    wf_hmac(set->key, wf_buffer_bytes(&keyed), digest);
    wf_buffer_wipe(&keyed);
    memcpy(token.bytes, digest, sizeof token.bytes);
    return token;
}

/* Adds the token of an ID or of a text that is already normalized.  An empty text or a repeat adds nothing, and a
 * full set silently drops the token, so callers add the most important facts first. */
static void add_exact(struct conflict_set *set, int32_t kind, const char *text)
{
    if (text[0])
        append(set->tokens, &set->count, token_of(set, kind, text));
}

/* Optional words in company names, such as "inc". */
static bool is_company_filler_word(const char *word, size_t length)
{
    static const char *const words[] = {"the", "inc",     "llc",          "ltd",    "corp",
                                        "co",  "company", "incorporated", "limited"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strlen(words[i]) == length && memcmp(words[i], word, length) == 0)
            return true;
    }
    return false;
}

static void drop_firm_words(struct wf_buffer *normal)
{
    char *text = (char *)normal->data;
    size_t kept = 0;
    for (size_t at = 0; at < normal->length;) {
        const char *space = memchr(text + at, ' ', normal->length - at);
        size_t length = space ? (size_t)(space - (text + at)) : normal->length - at;
        if (!is_company_filler_word(text + at, length)) {
            if (kept)
                text[kept++] = ' ';
            memmove(text + kept, text + at, length);
            kept += length;
        }
        at += length + 1;
    }
    normal->length = kept;
}

/* "Smith-Jones", "Smith Jones" and "SmithJones" are one name. */
static void run_together(struct wf_buffer *normal)
{
    size_t kept = 0;
    for (size_t i = 0; i < normal->length; i++) {
        if (normal->data[i] != ' ')
            normal->data[kept++] = normal->data[i];
    }
    normal->length = kept;
}

static void add_normal(struct conflict_set *set, int32_t kind, const char *relation,
                       const char *text)
{
    struct wf_buffer normal = {0};
    struct wf_buffer whole = {0};
    redact_normal_text(text, &normal);
    if (kind == EMPLOYER)
        drop_firm_words(&normal);
    run_together(&normal);
    if (normal.length) {
        wf_buffer_append(&whole, relation, strlen(relation));
        wf_buffer_append(&whole, normal.data, normal.length);
        wf_buffer_append(&whole, "", 1);
        add_exact(set, kind, (const char *)whole.data);
    }
    wf_buffer_wipe(&whole);
    wf_buffer_wipe(&normal);
}

static void add_phone(struct conflict_set *set, const char *phone)
{
    char digits[64];
    size_t count = 0;
    for (; *phone && count + 1 < sizeof digits; phone++) {
        if (*phone >= '0' && *phone <= '9')
            digits[count++] = *phone;
    }
    digits[count] = '\0';
    if (count < PHONE_DIGITS_MIN)
        return; /* too short for a phone number, such as an extension */
    add_exact(set, PHONE, digits + (count > PHONE_DIGITS ? count - PHONE_DIGITS : 0));
}

/* Adds the address, and its domain unless that is one of the common ones in conflict_domains.def. */
static void add_mail(struct conflict_set *set, const char *email)
{
    static const char *const domains[] = {
#define CONFLICT_DOMAIN(name) name,
#include "conflict_domains.def"
#undef CONFLICT_DOMAIN
    };
    char folded[WF_EMAIL_MAX + 1];
    size_t i = 0;
    for (; email[i] && i + 1 < sizeof folded; i++)
        folded[i] = (char)(email[i] >= 'A' && email[i] <= 'Z' ? email[i] - 'A' + 'a' : email[i]);
    folded[i] = '\0';
    const char *at = strrchr(folded, '@');
    add_exact(set, ADDRESS, folded);
    for (i = 0; at && i < sizeof domains / sizeof domains[0]; i++) {
        if (strcmp(at + 1, domains[i]) == 0)
            return;
    }
    if (at)
        add_exact(set, MAIL_DOMAIN, at + 1);
}

typedef void name_f(struct conflict_set *set, const char *name);

static void as_person(struct conflict_set *set, const char *name)
{
    add_normal(set, PERSON, "", name);
}
static void as_supervisor(struct conflict_set *set, const char *name)
{
    add_normal(set, PERSON, "supervised-by\n", name);
}

/* Adds pairs of a name's words, since a reader seldom knows a name exactly as it is on record. */
static void as_acquaintance(struct conflict_set *set, const char *name)
{
    g_auto(GStrv) pairs = wf_name_pairs(name);
    for (int i = 0; i < NAME_PAIRS && pairs[i]; i++)
        as_supervisor(set, pairs[i]);
}

static void each_name(struct conflict_set *set, const struct intake_paper_record *record,
                      name_f *add)
{
    add(set, record->card.name);
    for (size_t i = 0; i < record->profile->n_former_names; i++)
        add(set, record->profile->former_names[i]);
}

/* Adds employers and contact details. */
static void add_surroundings(struct conflict_set *set, const struct intake_paper_record *record)
{
    const Endorse__V1__PersonProfileChanged *profile = record->profile;
    for (size_t i = 0; i < profile->n_employers; i++)
        conflict_of_employer(set, profile->employers[i]);
    for (size_t i = 0; i < profile->n_phones; i++)
        add_phone(set, profile->phones[i]);
    for (size_t i = 0; i < profile->n_addresses; i++)
        add_normal(set, ADDRESS, "", profile->addresses[i]);
    if (record->card.email[0])
        add_mail(set, record->card.email);
}

void conflict_of_companion(struct conflict_set *set, const struct intake_paper_record *person)
{
    add_exact(set, PERSON, person->card.id);
    each_name(set, person, as_person);
}

void conflict_of_id(struct conflict_set *set, const char *id)
{
    add_exact(set, PERSON, id);
}

void conflict_of_email(struct conflict_set *set, const char *email)
{
    g_autofree char *folded = wf_email_key(email);
    add_exact(set, ADDRESS, folded);
}

void conflict_of_writer(struct conflict_set *set, const struct intake_paper_record *writer)
{
    add_exact(set, AUTHOR, writer->card.id);
    conflict_of_companion(set, writer);
    each_name(set, writer, as_supervisor);
    for (size_t i = 0; i < writer->profile->n_supervisors; i++)
        as_person(set, writer->profile->supervisors[i]);
    add_surroundings(set, writer);
    each_name(set, writer, as_acquaintance);
}

/* Adds a pair of wf_name_pairs() with each of these first names in place of its own. */
static void add_renamed(struct conflict_set *set, const char *pair, const char *const *first_names,
                        size_t count)
{
    for (size_t i = 0; i < count && strchr(pair, ' '); i++) {
        g_autofree char *renamed = g_strconcat(first_names[i], strchr(pair, ' '), NULL);
        as_supervisor(set, renamed);
    }
}

void conflict_of_nicknames(struct conflict_set *set, const struct intake_paper_record *writer)
{
    const Endorse__V1__PersonProfileChanged *profile = writer->profile;
    for (size_t n = 0; n <= profile->n_former_names; n++) {
        g_auto(GStrv) pairs = wf_name_pairs(n ? profile->former_names[n - 1] : writer->card.name);
        for (int i = 0; i < NAME_PAIRS && pairs[i]; i++) {
            g_autofree char *given = g_strndup(pairs[i], strcspn(pairs[i], " "));
            g_auto(GStrv) common = wf_name_nicknames(given);
            add_renamed(set, pairs[i], profile->nicknames, profile->n_nicknames);
            add_renamed(set, pairs[i], (const char **)common, g_strv_length(common));
        }
    }
}

void conflict_of_supervisor(struct conflict_set *set, const char *name)
{
    as_person(set, name);
}

void conflict_of_school(struct conflict_set *set, const char *name)
{
    add_normal(set, EMPLOYER, "", name);
}

/* Returns false if the name has no short name.  The prefix keeps the token from matching a whole name's. */
static bool find_short_name(const struct conflict_set *set, const char *name,
                            struct intake_paper_token *token)
{
    struct wf_buffer text = {0};
    wf_buffer_format(&text, "short-name\n");
    bool has_one = conflict_short_name(name, &text);
    *token = token_of(set, EMPLOYER, wf_buffer_string(&text));
    wf_buffer_wipe(&text);
    return has_one;
}

void conflict_of_employer(struct conflict_set *set, const char *name)
{
    struct intake_paper_token token;
    add_normal(set, EMPLOYER, "", name);
    if (find_short_name(set, name, &token))
        append(set->waiting, &set->waiting_count, token);
}

void conflict_drop_town(struct conflict_set *set, const char *town)
{
    struct intake_paper_token token;
    int32_t kept = 0;
    if (!find_short_name(set, town, &token))
        return;
    for (int32_t i = 0; i < set->waiting_count; i++) {
        if (memcmp(&set->waiting[i], &token, sizeof token) != 0)
            set->waiting[kept++] = set->waiting[i];
    }
    set->waiting_count = kept;
}

void conflict_add_short_names(struct conflict_set *set, int32_t max)
{
    for (int32_t i = 0; i < set->waiting_count && set->count < max; i++)
        append(set->tokens, &set->count, set->waiting[i]);
}

void conflict_of_reader(struct conflict_set *set, const struct intake_paper_record *reader)
{
    conflict_of_companion(set, reader);
    for (size_t i = 0; i < reader->profile->n_supervisors; i++)
        as_supervisor(set, reader->profile->supervisors[i]);
    add_surroundings(set, reader);
}

void conflict_of_acquaintances(struct conflict_set *set, const char *lines, int32_t max)
{
    g_auto(GStrv) names = g_strsplit(lines, "\n", 0);
    bool has_more = true;
    /* Every name gets one token before any gets a second.  A name's last token is the whole name as
     * written, which is the only one that older papers have. */
    for (guint rank = 0; has_more; rank++) {
        has_more = false;
        for (char **name = names; *name && set->count < max; name++) {
            g_auto(GStrv) pairs = wf_name_pairs(*name);
            if (rank <= g_strv_length(pairs))
                as_supervisor(set, pairs[rank] ? pairs[rank] : *name);
            has_more |= rank < MIN(g_strv_length(pairs), 2 * NAME_PAIRS);
        }
    }
}

void conflict_of_staff(struct conflict_set *set, const char *scope)
{
    struct wf_buffer text = {0};
    wf_buffer_format(&text, "staff-of\n%s", scope);
    add_exact(set, PERSON, wf_buffer_string(&text));
    wf_buffer_fini(&text);
}

void conflict_of_exam(struct conflict_set *set, const char *association, int32_t category)
{
    g_autofree char *text = g_strdup_printf("exam-of\n%s\n%d", association, category);
    add_exact(set, PERSON, text);
}
