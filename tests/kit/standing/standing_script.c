/* Words of an event (CAT is FA FS FRS ERS MHS MHM_C MHM_P MHM_RF, LINE is IMH ECMH; both may be left out: FS IMH):
 *   tick
 *   grant CAT LINE [endorsed DATE] [applied DATE] [app ID] [back] [emerging] [asked] [transferred] [audited]    endorsed today, applied 40 days before
 *     a transfer's grant has out-of ASSOCIATION [moved DATE] [extended DATE], or undone [was-due DATE];
 *     one that an ended record passes on has only moved DATE
 *   submit CAT LINE [gives] [on DATE]
 *   fee renewal|late|reinstatement|registration AMOUNT [ID] [in CURRENCY] [as check|cash|transfer|card|other]
 *   ethics [on DATE]      attest [on DATE]
 *   member DATE | member bought DATE | member never             member-ended DATE
 *   hours ID [training HOURS imh|dei|giving] [rsc HOURS] [peer] [reviewing] [by CAT|nobody] FROM..UNTIL
 *   archive CAT LINE [staff|own]  unarchive CAT LINE      mistake CAT LINE [undone]
 *   sanction [on DATE]    lift [on DATE]     retire [on DATE]     return [on DATE]
 *   leave UNTIL [on DATE]
 *   audit yes|no [on DATE]      records [uploaded|undone]
 *   transfer ASSOCIATION [on DATE] [by SENDER] [undone]
 *   erase
 * and what takes back or decides:
 *   no-hours ID      no-fee ID      refund ID renewal AMOUNT | refund ID undone      no-form CAT LINE      no-grant CAT LINE on DATE      join PERSON
 *   no-change sanction|lift|leave|retirement|return      extend DATE
 *   except ID waive REQUIREMENT [fund NAME] | except ID count HOURS-ID      no-exception ID
 *   import CAT LINE ID endorsed DATE until DATE [lapsed|emeritus] [restored]      release ID      no-import ID [spare]
 *   bounce ID [on DATE] [undone]      keep [gift] [undone]
 *   remind      no-remind      no-extend      link
 * "wrong" makes member-ended a correction, and "undone-import" makes a withdrawal the Undo of an import.
 * "by-staff" and "by-portal" say who sends it.  Without either, it is a portal that awaits no answer.
 * "by-application" makes archive or no-grant an application's, and "app ID" names it.  Without that, archive is as format 8
 * sent it from app-1, which is also a grant's default.  "mark CAT LINE [app ID]" is the one-time mark of emerging status.
 * A step "as an earlier release stored it" clears the members that such a record lacks.
 * A step "the file says renewal|late AMOUNT" edits every edition, as does "the file charges first renewals".
 * A step "fees FROM SET_ON WITHDRAWN_ON|- KIND/CATEGORY=MINOR ..." is a change of fees from the workspace. */
#include "standing_script.h"

#include "wf_fees.h"

#include "wf_provider_bits.h"
#include <check.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT = 400, WORDS = 24 };

enum standing_kind script_kind;
enum standing_phase script_phase;
static struct wf_verdict verdict;

static const char *const categories[WF_CATEGORIES] = {"",    "FA",    "FS",    "FRS",   "ERS",
                                                      "MHS", "MHM_C", "MHM_P", "MHM_RF"};
static const char *const lines[] = {"", "IMH", "ECMH"};
static const char *const statuses[] = {"none",       "active",   "lapsed",   "leave",
                                       "sanctioned", "archived", "emeritus", "erased"};

static const char *const endings[] = {"", "death", "resignation", "retirement", "move"};
static const char *const changes[] = {"",     "sanction", "leave", "retirement",
                                      "lift", "return",   "result"};

/* ---- words ---- */

struct words {
    char text[TEXT];
    char *at[WORDS];
    int count;
};

static void split(const char *text, struct words *words)
{
    ck_assert_msg(strlen(text) < TEXT, "too long: %s", text);
    strcpy(words->text, text);
    words->count = 0;
    for (char *at = strtok(words->text, " "); at; at = strtok(NULL, " ")) {
        ck_assert_int_lt(words->count, WORDS);
        words->at[words->count++] = at;
    }
}

static int find(const char *const *list, int count, const char *word)
{
    for (int i = 1; i < count; i++) {
        if (strcmp(list[i], word) == 0)
            return i;
    }
    return 0;
}

static int32_t hundredths(const char *word)
{
    return (int32_t)(strtod(word, NULL) * 100 + 0.5);
}

/* "2025-01-02..2025-03-04" */
static bool period(char *word, struct standing_activity *activity)
{
    char *dots = strstr(word, "..");
    if (!dots)
        return false;
    *dots = '\0';
    activity->from = day(word);
    activity->until = day(dots + 2);
    return true;
}

/* ---- the words that stand behind the verb ---- */

struct reading {
    struct words *words;
    int next;
    struct standing_event *event;
};

static const char *follow(struct reading *reading)
{
    ck_assert_int_lt(reading->next, reading->words->count);
    return reading->words->at[reading->next++];
}

static bool read_hours(struct reading *reading, const char *word)
{
    static const char *const topics[] = {"", "imh", "dei", "giving"};
    struct standing_activity *activity = &reading->event->hours.entry;
    if (strcmp(word, "training") == 0) {
        activity->training_hundredths = hundredths(follow(reading));
        activity->topic = find(topics, 4, follow(reading));
    } else if (strcmp(word, "rsc") == 0) {
        activity->rsc_hundredths = hundredths(follow(reading));
    } else if (strcmp(word, "peer") == 0) {
        activity->peer = true;
    } else if (strcmp(word, "replaces") == 0) {
        reading->event->hours.replaces = true;
    } else if (strcmp(word, "reviewing") == 0) {
        activity->reviewing = true;
    } else if (strcmp(word, "unchecked") == 0) {
        activity->provider_named = true;
        activity->provider_categories = WF_PROVIDER_UNCHECKED;
    } else if (strcmp(word, "by") == 0) {
        activity->provider_named = true;
        int category = find(categories, WF_CATEGORIES, follow(reading));
        activity->provider_categories = (uint16_t)(category ? 1u << category : 0);
    } else {
        return false;
    }
    return true;
}

static wf_date *until_in(struct standing_event *event)
{
    if (event->kind == STANDING_ON_GRANTED)
        return &event->grant.renewed_until;
    if (event->kind == STANDING_ON_PAPER)
        return &event->paper.member_until;
    ck_assert_int_eq(event->kind, STANDING_ON_IMPORTED);
    return &event->import.renewed_until;
}

static bool read_date(struct reading *reading, const char *word)
{
    struct standing_event *event = reading->event;
    if (strcmp(word, "on") == 0 || strcmp(word, "endorsed") == 0)
        *day_in(event) = day(follow(reading));
    else if (strcmp(word, "applied") == 0)
        event->grant.applied_on = day(follow(reading));
    else if (strcmp(word, "bought") == 0)
        event->membership.bought_on = day(follow(reading)), event->membership.until = 0;
    else if (strcmp(word, "until") == 0)
        *until_in(event) = day(follow(reading));
    else if (strcmp(word, "extended") == 0)
        event->grant.extended_until = day(follow(reading));
    else if (strcmp(word, "moved") == 0)
        event->grant.moved_on = day(follow(reading));
    else if (strcmp(word, "was-due") == 0)
        event->grant.kept.due = day(follow(reading));
    else if (strcmp(word, "never") == 0)
        event->membership.until = event->membership.bought_on = 0;
    else
        return false;
    if (strcmp(word, "endorsed") == 0 && event->kind == STANDING_ON_GRANTED)
        event->grant.applied_on = event->grant.endorsed_on - 40;
    return true;
}

static bool read_fee(struct reading *reading, const char *word)
{
    static const char *const kinds[] = {"",        "registration", "processing",
                                        "renewal", "late",         "reinstatement"};
    struct standing_event *event = reading->event;
    int kind = find(kinds, 6, word);
    if (strcmp(word, "in") == 0) {
        strcpy(event->payment.currency, follow(reading));
        return true;
    }
    if (strcmp(word, "as") == 0) {
        static const char *const methods[] = {"", "check", "cash", "transfer", "card", "other"};
        event->payment.method = find(methods, 6, follow(reading));
        return true;
    }
    if (!kind)
        return false;
    if (event->kind == STANDING_ON_FEE_REFUNDED) {
        event->refund.amount_minor = hundredths(follow(reading));
        return true;
    }
    event->payment.kind = kind;
    event->payment.amount_minor = hundredths(follow(reading));
    return true;
}

static void read_exception(struct reading *reading, const char *word)
{
    struct standing_exception *exception = &reading->event->exception;
    if (strcmp(word, "waive") == 0)
        strcpy(exception->requirement, follow(reading));
    else if (strcmp(word, "fund") == 0)
        strcpy(exception->fund, follow(reading));
    else if (strcmp(word, "count") == 0)
        strcpy(exception->entry, follow(reading));
    else
        strcpy(exception->id, word);
}

/* "renewal-opened late", "renewal-opened 10": it has not left, or left so many days late. */
static void read_letter(struct standing_event *event, const char *word)
{
    static const char *const templates[] = {
        "",
#define LETTER(symbol, name, ...) name,
#include "standing_letters.def"
#undef LETTER
    };
    int letter = find(templates, STANDING_MAIL_COUNT + 1, word);
    if (letter) {
        event->mail.letter = letter - 1;
        strcpy(event->mail.id, word);
    }
    event->mail.is_late |= strcmp(word, "late") == 0;
    event->mail.is_sent |= strcmp(word, "sent") == 0;
    event->mail.is_bounced |= strcmp(word, "bounced") == 0;
    event->mail.is_dropped |= strcmp(word, "dropped") == 0;
    event->mail.days += (int32_t)strtol(word, NULL, 10);
}

/* What an event of this kind takes as its own word. */
static void read_own(struct reading *reading, char *word)
{
    struct standing_event *event = reading->event;
    switch (event->kind) {
    case STANDING_ON_MEMBER:
    case STANDING_ON_MEMBER_ENDED:
        *day_in(event) = day(word);
        break;
    case STANDING_ON_LEAVE:
        event->leave.until = day(word);
        break;
    case STANDING_ON_TRANSFERRED:
        strcpy(event->transfer.to_association, word);
        break;
    case STANDING_ON_FEE:
        if (strcmp(word, "for-earlier") == 0)
            event->payment.is_for_earlier = true;
        else
            strcpy(event->payment.id, word);
        break;
    case STANDING_ON_AUDIT:
        event->audit.is_satisfied = strcmp(word, "yes") == 0;
        break;
    case STANDING_ON_SIGNATURE_DECIDED:
        event->signature_decision.is_accepted = strcmp(word, "yes") == 0;
        break;
    case STANDING_ON_ACTIVITY:
        if (!period(word, &event->hours.entry))
            strcpy(event->hours.entry.id, word);
        break;
    case STANDING_ON_SUBMITTED:
        ck_assert_str_eq(word, "gives");
        event->form.gives_rsc = true;
        break;
    case STANDING_ON_GRANTED:
        if (strcmp(word, "asked") == 0) {
            event->grant.asked = 1;
            event->grant.needs_statement = event->grant.is_return;
            break;
        }
        if (strcmp(word, "emerging") == 0) {
            event->grant.is_emerging = true;
            break;
        }
        if (strcmp(word, "transferred") == 0) {
            event->grant.is_transfer = true;
            break;
        }
        if (strcmp(word, "out-of") == 0) {
            strcpy(event->grant.from_association, follow(reading));
            break;
        }
        event->grant.is_return |= strcmp(word, "back") == 0;
        if (!event->grant.is_return || strcmp(word, "app") == 0)
            strcpy(event->grant.application, follow(reading));
        break;
    case STANDING_ON_EXTENDED:
        event->extension.until = day(word);
        break;
    case STANDING_ON_CHANGE_WITHDRAWN:
        event->withdrawn_change = (enum standing_change)find(changes, 7, word);
        break;
    case STANDING_ON_EXCEPTION:
        read_exception(reading, word);
        break;
    case STANDING_ON_FEE_WITHDRAWN:
    case STANDING_ON_FEE_RETURNED:
        strcpy(event->payment.id, word);
        break;
    case STANDING_ON_FEE_REFUNDED:
        strcpy(event->refund.payment, word);
        break;
    case STANDING_ON_ACTIVITY_WITHDRAWN:
        strcpy(event->hours.entry.id, word);
        break;
    case STANDING_ON_JOINED:
        strcpy(event->join.continues_as, word);
        break;
    case STANDING_ON_EXCEPTION_WITHDRAWN:
        strcpy(event->exception.id, word);
        break;
    case STANDING_ON_IMPORT_RELEASED:
        strcpy(event->import.id, word);
        break;
    case STANDING_ON_IMPORTED:
        if (strcmp(word, "lapsed") == 0 || strcmp(word, "emeritus") == 0)
            event->import.status = word[0] == 'l' ? STANDING_IS_LAPSED : STANDING_IS_EMERITUS;
        else if (strcmp(word, "on-leave") == 0)
            event->import.status = STANDING_IS_ON_LEAVE,
            event->import.leave_until = day(follow(reading));
        else if (strcmp(word, "assumed") == 0)
            event->import.is_start_assumed = true;
        else if (strcmp(word, "undated") == 0)
            event->import.renewed_until = 0;
        else if (strcmp(word, "renewing") == 0)
            event->import.is_renewing = true;
        else if (strcmp(word, "spare") == 0)
            event->import.spares_changed = true;
        else if (strcmp(word, "restored") == 0)
            event->import.spares_changed = event->import.is_restored = true;
        else
            strcpy(event->import.id, word);
        break;
    case STANDING_ON_IMPORT_WITHDRAWN:
        event->import.spares_changed = strcmp(word, "spare") == 0;
        if (!event->import.spares_changed)
            strcpy(event->import.id, word);
        break;
    case STANDING_ON_MAIL:
        read_letter(event, word);
        break;
    case STANDING_ON_ETHICS:
        event->signature.is_checked = strcmp(word, "paper") == 0;
        strcpy(event->signature.version, word);
        break;
    case STANDING_ON_ENDED:
    case STANDING_ON_END_WITHDRAWN:
        event->ending = (enum standing_ending)find(endings, 5, word);
        break;
    case STANDING_ON_CORRECTED:
        event->is_undone = strcmp(word, "undone") == 0;
        if (strcmp(word, "to") == 0)
            event->correction.category = find(categories, WF_CATEGORIES, follow(reading));
        else if (strcmp(word, "due") == 0)
            event->correction.due = day(follow(reading));
        else if (!event->is_undone)
            event->correction.endorsed_on = day(word);
        event->correction.age_line = event->age_line;
        break;
    case STANDING_ON_NOTICE:
    case STANDING_ON_NOTICE_REFUSED:
        ck_assert(strcmp(word, "paid") == 0 || strcmp(word, "member") == 0);
        event->notice.needs |= strcmp(word, "paid") == 0 ? WF_NEED_FEE : WF_NEED_MEMBERSHIP;
        break;
    case STANDING_ON_CREDIT_DECIDED:
        ck_assert_str_eq(word, "gift");
        event->credit.is_gift = true;
        break;
    case STANDING_ON_AUDIT_RECORDS:
        event->is_undone = strcmp(word, "undone") == 0;
        event->records.is_upload = strcmp(word, "uploaded") == 0;
        ck_assert(event->is_undone || event->records.is_upload);
        break;
    case STANDING_ON_GRANT_WITHDRAWN:
    case STANDING_ON_ARCHIVED:
    case STANDING_ON_EMERGING_MARKED:
        ck_assert_str_eq(word, "app");
        strcpy(event->application, follow(reading));
        break;
    case STANDING_ON_AUDIT_ORDERED:
    case STANDING_ON_AUDIT_WITHDRAWN:
    case STANDING_ON_TICK:
    case STANDING_ON_INDEXED:
    case STANDING_ON_NO_SANCTION:
    case STANDING_ON_EMERGING_ENDED:
    case STANDING_ON_UNARCHIVED:
    case STANDING_ON_MISTAKEN:
    case STANDING_ON_SANCTIONED:
    case STANDING_ON_LIFTED:
    case STANDING_ON_RETIRED:
    case STANDING_ON_REINSTATEMENT:
    case STANDING_ON_ERASED:
    case STANDING_ON_FORM_WITHDRAWN:
    case STANDING_ON_REMINDED:
    case STANDING_ON_REMINDER_WITHDRAWN:
    case STANDING_ON_EXTENSION_WITHDRAWN:
    case STANDING_ON_LINK_WANTED:
    case STANDING_ON_ADDRESS_REPLACED:
    case STANDING_ON_SANCTION_ASKED:
    case STANDING_ON_LISTING:
    case STANDING_ON_PAPER:
    case STANDING_EVENT_COUNT:
        ck_abort_msg("unknown word '%s'", word);
    }
}

static const struct {
    const char *word;
    enum standing_kind kind;
} verbs[] = {{"tick", STANDING_ON_TICK},
             {"grant", STANDING_ON_GRANTED},
             {"submit", STANDING_ON_SUBMITTED},
             {"fee", STANDING_ON_FEE},
             {"ethics", STANDING_ON_ETHICS},
             {"attest", STANDING_ON_NO_SANCTION},
             {"member", STANDING_ON_MEMBER},
             {"member-ended", STANDING_ON_MEMBER_ENDED},
             {"hours", STANDING_ON_ACTIVITY},
             {"archive", STANDING_ON_ARCHIVED},
             {"unarchive", STANDING_ON_UNARCHIVED},
             {"sanction", STANDING_ON_SANCTIONED},
             {"lift", STANDING_ON_LIFTED},
             {"retire", STANDING_ON_RETIRED},
             {"return", STANDING_ON_REINSTATEMENT},
             {"leave", STANDING_ON_LEAVE},
             {"audit", STANDING_ON_AUDIT},
             {"transfer", STANDING_ON_TRANSFERRED},
             {"erase", STANDING_ON_ERASED},
             {"no-hours", STANDING_ON_ACTIVITY_WITHDRAWN},
             {"no-fee", STANDING_ON_FEE_WITHDRAWN},
             {"refund", STANDING_ON_FEE_REFUNDED},
             {"bounce", STANDING_ON_FEE_RETURNED},
             {"keep", STANDING_ON_CREDIT_DECIDED},
             {"say", STANDING_ON_NOTICE},
             {"deny", STANDING_ON_NOTICE_REFUSED},
             {"paper", STANDING_ON_PAPER},
             {"list", STANDING_ON_LISTING},
             {"no-form", STANDING_ON_FORM_WITHDRAWN},
             {"join", STANDING_ON_JOINED},
             {"no-grant", STANDING_ON_GRANT_WITHDRAWN},
             {"no-change", STANDING_ON_CHANGE_WITHDRAWN},
             {"extend", STANDING_ON_EXTENDED},
             {"except", STANDING_ON_EXCEPTION},
             {"no-exception", STANDING_ON_EXCEPTION_WITHDRAWN},
             {"import", STANDING_ON_IMPORTED},
             {"release", STANDING_ON_IMPORT_RELEASED},
             {"no-import", STANDING_ON_IMPORT_WITHDRAWN},
             {"remind", STANDING_ON_REMINDED},
             {"no-remind", STANDING_ON_REMINDER_WITHDRAWN},
             {"no-extend", STANDING_ON_EXTENSION_WITHDRAWN},
             {"link", STANDING_ON_LINK_WANTED},
             {"readdress", STANDING_ON_ADDRESS_REPLACED},
             {"accept", STANDING_ON_SIGNATURE_DECIDED},
             {"end", STANDING_ON_ENDED},
             {"no-end", STANDING_ON_END_WITHDRAWN},
             {"correct", STANDING_ON_CORRECTED},
             {"mistake", STANDING_ON_MISTAKEN},
             {"order", STANDING_ON_AUDIT_ORDERED},
             {"no-order", STANDING_ON_AUDIT_WITHDRAWN},
             {"records", STANDING_ON_AUDIT_RECORDS},
             {"mark", STANDING_ON_EMERGING_MARKED},
             {"index", STANDING_ON_INDEXED},
             {"ask", STANDING_ON_SANCTION_ASKED},
             {"letter", STANDING_ON_MAIL}};

static enum standing_kind kind_of(const char *verb)
{
    for (size_t i = 0; i < sizeof verbs / sizeof verbs[0]; i++) {
        if (strcmp(verbs[i].word, verb) == 0)
            return verbs[i].kind;
    }
    ck_abort_msg("unknown verb '%s'", verb);
}

static struct standing_event read_event(const char *text, const char *today)
{
    struct words words;
    split(text, &words);
    struct standing_event event = event_of(kind_of(words.at[0]), today);
    struct reading reading = {.words = &words, .next = 1, .event = &event};
    if (event.kind == STANDING_ON_MEMBER)
        strcpy(event.fact_portal, "portal/p");
    if (event.kind == STANDING_ON_ADDRESS_REPLACED)
        strcpy(event.former_address, "5ea1ed");
    while (reading.next < words.count) {
        char *word = words.at[reading.next++];
        int category = find(categories, WF_CATEGORIES, word);
        int line = find(lines, 3, word);
        if (category)
            event.category = category;
        else if (line)
            event.age_line = line;
        else if (strcmp(word, "by-application") == 0)
            event.is_of_application = true;
        else if (strcmp(word, "undone") == 0 &&
                 (event.kind == STANDING_ON_FEE_REFUNDED || event.kind == STANDING_ON_MISTAKEN ||
                  event.kind == STANDING_ON_TRANSFERRED || event.kind == STANDING_ON_GRANTED ||
                  event.kind == STANDING_ON_FEE_RETURNED ||
                  event.kind == STANDING_ON_NOTICE_REFUSED || event.kind == STANDING_ON_PAPER ||
                  event.kind == STANDING_ON_CREDIT_DECIDED))
            event.is_undone = true;
        else if (event.kind == STANDING_ON_ARCHIVED && strcmp(word, "staff") == 0)
            event.archive.can_be_undone = true;
        else if (event.kind == STANDING_ON_ARCHIVED && strcmp(word, "own") == 0)
            event.archive.can_be_undone = event.archive.is_own = true;
        else if (strcmp(word, "unlisted") == 0)
            *(event.kind == STANDING_ON_GRANTED    ? &event.grant.is_unlisted
              : event.kind == STANDING_ON_IMPORTED ? &event.import.is_unlisted
                                                   : &event.listing.is_unlisted) = true;
        else if (strcmp(word, "by-staff") == 0)
            event.is_by_staff = true;
        else if (strcmp(word, "by-portal") == 0)
            strcpy(event.fact_portal, "portal/p");
        else if (strcmp(word, "wrong") == 0)
            event.membership_end.corrects_date = true;
        else if (strcmp(word, "undone-import") == 0)
            event.undoes_import = true;
        else if (event.kind == STANDING_ON_TRANSFERRED && strcmp(word, "by") == 0)
            strcpy(event.transfer.mover, follow(&reading));
        else if (event.kind == STANDING_ON_GRANTED && strcmp(word, "audited") == 0)
            event.grant.is_audited = true;
        else if (!read_date(&reading, word) &&
                 !((event.kind == STANDING_ON_FEE || event.kind == STANDING_ON_FEE_REFUNDED) &&
                   read_fee(&reading, word)) &&
                 !(event.kind == STANDING_ON_ACTIVITY && read_hours(&reading, word)))
            read_own(&reading, word);
    }
    if (event.kind == STANDING_ON_ARCHIVED && event.is_of_application)
        event.kind = STANDING_ON_EMERGING_ENDED;
    event.is_unmarked = event.kind == STANDING_ON_EMERGING_ENDED && event.application[0] == '\0';
    event.is_of_application |= event.kind == STANDING_ON_EMERGING_MARKED;
    if (event.is_unmarked || (event.kind == STANDING_ON_EMERGING_MARKED && !event.application[0]))
        strcpy(event.application, "app-1");
    ck_assert_msg(!standing_is_transfer_in(&event) || event.grant.from_association[0] != '\0' ||
                      event.is_undone,
                  "no standing sends '%s'", text);
    return event;
}

/* ---- playing ---- */

void script_act(const char *words, const char *today)
{
    struct standing_event event = read_event(words, today);
    script_kind = event.kind;
    script_phase = state.phase;
    verdict = step(&event, noon(today));
}

/* A change of rules, of which no event tells the standing. */
static void drop_membership(void)
{
    struct wf_association *own =
        (struct wf_association *)wf_policy_association(policy.book, association);
    for (int32_t i = 0; i < own->edition_count; i++)
        own->editions[i].membership_required = false;
}

static void edit_file(const char *text)
{
    struct wf_association *own =
        (struct wf_association *)wf_policy_association(policy.book, association);
    for (int32_t i = 0; i < own->edition_count; i++) {
        struct wf_edition *edition = &own->editions[i];
        int64_t minor = hundredths(strrchr(text, ' '));
        if (strcmp(text, "charges first renewals") == 0)
            edition->first_renewal_free &= (uint16_t)~WF_NEED_FEE;
        if (strstr(text, "says late "))
            edition->renewal_late_fee_minor = minor;
        for (int category = 1; strstr(text, "says renewal ") && category < WF_CATEGORIES;
             category++)
            edition->categories[category].renewal_fee_minor = minor;
    }
}

static void change_fees(const char *text)
{
    char from[WF_DATE_TEXT], set_on[WF_DATE_TEXT], withdrawn_on[WF_DATE_TEXT], line[TEXT];
    int used = 0;
    struct wf_fees *fees = (struct wf_fees *)&wf_policy_association(policy.book, association)->fees;
    ck_assert_int_eq(sscanf(text, "%10s %10s %10s%n", from, set_on, withdrawn_on, &used), 3);
    (void)snprintf(line, sizeof line, "%d %d %d %d USD%s", fees->count + 1, day(from), day(set_on),
                   withdrawn_on[0] == '-' ? 0 : day(withdrawn_on), text + used);
    ck_assert(wf_fees_take(fees, line));
}

static void play_one(const char *text)
{
    char today[WF_DATE_TEXT];
    if (strncmp(text, "at ", 3) == 0) {
        static char name[sizeof state.association];
        strcpy(name, text + 3);
        association = name;
        return;
    }
    if (strncmp(text, "fees ", 5) == 0) {
        change_fees(text + 5);
        return;
    }
    if (strncmp(text, "the file ", 9) == 0) {
        edit_file(text + 9);
        return;
    }
    if (strcmp(text, "without its fees, as an earlier release stored it") == 0) {
        state.cycle.fees = state.last.fees = (struct standing_fees){0};
        return;
    }
    if (strcmp(text, "membership is dropped") == 0) {
        drop_membership();
        return;
    }
    if (strcmp(text, "as an earlier release stored it") == 0) {
        state.is_indexed = false;
        state.sanctions[0].dates_arrivals = false;
        memset(&state.before_return, 0, sizeof state.before_return);
        memset(state.returned, 0, sizeof state.returned);
        state.returned_count = 0;
        return;
    }
    if (strncmp(text, "in ", 3) == 0) {
        int phase = 0;
        while (phase < STANDING_STATE_COUNT && strcmp(standing_phase_name(phase), text + 3) != 0)
            phase++;
        ck_assert_msg(phase < STANDING_STATE_COUNT, "no state '%s'", text + 3);
        bring_to((enum standing_phase)phase);
        return;
    }
    ck_assert_msg(strlen(text) >= sizeof today && text[sizeof today - 1] == ' ', "'%s'", text);
    memcpy(today, text, sizeof today - 1);
    today[sizeof today - 1] = '\0';
    ticks_until(today);
    if (strcmp(text + sizeof today, "comes") == 0)
        return;
    if (strcmp(text + sizeof today, "stops") == 0) {
        endorse_stops();
        return;
    }
    if (strcmp(text + sizeof today, "starts") == 0) {
        endorse_starts(today);
        return;
    }
    script_act(text + sizeof today, today);
    ck_assert_msg(verdict.step == WF_APPLIED, "'%s': step %d reason %d", text, verdict.step,
                  verdict.reason);
}

void script_play(const char *steps)
{
    while (*steps) {
        const char *end = strstr(steps, "; ");
        size_t length = end ? (size_t)(end - steps) : strlen(steps);
        char one[TEXT];
        ck_assert_uint_lt(length, sizeof one);
        memcpy(one, steps, length);
        one[length] = '\0';
        play_one(one);
        steps += length + (end ? 2 : 0);
    }
}

/* ---- telling ---- */

struct telling {
    char *text;
    size_t size, used;
    const char *separator;
};

static void tell(struct telling *telling, const char *word, const char *more, const char *max)
{
    int length = snprintf(telling->text + telling->used, telling->size - telling->used, "%s%s%s%s",
                          telling->separator, word, more, max);
    telling->used += (size_t)length;
    ck_assert_uint_lt(telling->used, telling->size);
    telling->separator = ", ";
}

static void tell_head(struct telling *telling)
{
    char due[WF_DATE_TEXT];
    telling->separator = "";
    tell(telling, standing_phase_name(state.phase), "", "");
    telling->separator = "";
    if (state.cycle.due != 0) {
        wf_date_format(state.cycle.due, due);
        tell(telling, " due ", due, "");
    }
    telling->separator = ": ";
}

static void tell_designation(struct telling *telling, const char *what, int32_t place)
{
    const struct standing_designation *one = &state.designations[place];
    char name[64];
    (void)snprintf(name, sizeof name, "%s-%s ", categories[one->category], lines[one->age_line]);
    tell(telling, what, name, statuses[one->status]);
    if (standing_is_emerging(one) && one->status != STANDING_IS_NOTHING &&
        one->status != STANDING_IS_ARCHIVED) {
        telling->separator = " ";
        tell(telling, "emerging", "", "");
    }
}

void script_tell_state(char *text, size_t size)
{
    struct telling telling = {.text = text, .size = size};
    tell_head(&telling);
    for (int32_t i = 0; i < state.designation_count; i++)
        tell_designation(&telling, "", i);
}

static const char *const reasons[STANDING_REASON_COUNT] = {
#define STANDING_REASON(symbol, code, sentence) [STANDING_BECAUSE_##symbol] = code,
#include "standing_reasons.def"
#undef STANDING_REASON
};

/* What the portal hears although the fact is kept. */
static void tell_kept(struct telling *telling)
{
    if (effects.reason)
        tell(telling, effects.reported_unchanged ? "unchanged " : "short ", reasons[effects.reason],
             "");
}

static void tell_effects(struct telling *telling)
{
    static const char *const audits[] = {"satisfied", "next", "asked", "failed"};
    for (int32_t i = 0; i < state.designation_count; i++) {
        if (effects.reports >> i & 1)
            tell_designation(telling, effects.moves >> i & 1 ? "move " : "report ", i);
    }
    for (int32_t i = 0; i < effects.mail_count; i++)
        tell(telling, "mail ", standing_template_name(effects.mails[i].template), "");
    if (effects.audit_changed)
        tell(telling, "audit ", audits[state.audit], "");
    tell_kept(telling);
}

void script_tell(char *text, size_t size)
{
    struct telling telling = {.text = text, .size = size, .separator = ""};
    if (verdict.step == WF_REFUSED) {
        tell(&telling, "refused ", reasons[verdict.reason], "");
        return;
    }
    if (verdict.step == WF_IGNORED) {
        tell(&telling, "ignored", "", "");
        return;
    }
    tell(&telling, "applied ", "", "");
    tell_head(&telling);
    tell_effects(&telling);
}
