/* links: intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base */
/* Imports and people change a record at random, and the imports are undone in any order.  Each part of the record must
 * then have the last value that was not undone.  ENDORSE_SEED gives other walks. */
#include "application_script.h"
#include "check_main.h"
#include "person_core.h"

#include <glib.h>
#include <stdlib.h>

#define STAFF "staff/One/staff.00000000000000000000"
enum { WALKS = 60, WRITES = 12, PARTS = PERSON_PART_RECORD, FIRST_DAY = 30000 };

static struct application_script rules;
static struct person_state state;
static struct person_effects effects;
static struct person_event event;

/* Write number n sets its part to a value made from n, and its import is "list-n". */
static struct write {
    int part;
    bool is_import, is_undone;
} writes[WRITES + 1];

static void begin(enum person_event_id kind, int import)
{
    memset(&event, 0, sizeof event);
    event.kind = kind;
    event.meta.self = wf_address_make(WF_INTAKE, "person", "p1");
    event.sender = (struct person_sender){.serves = {1, {"One"}}};
    strcpy(event.meta.actor, STAFF);
    (void)g_snprintf(event.meta.message_id, sizeof event.meta.message_id,
                     import ? "bulk:b:0.0.0:list-%d" : "form-%d", import);
}

static enum wf_step step(void)
{
    static struct person_state after;
    const char *broken = NULL;
    memset(&effects, 0, sizeof effects);
    struct wf_verdict verdict =
        person_step(&rules.policy, &state, &event, rules.now += WF_SECOND, &after, &effects);
    if (verdict.step == WF_APPLIED)
        state = after;
    ck_assert(person_is_valid(&state, &broken));
    return verdict.step;
}

static void set(int part, int number, int import)
{
    static const enum person_event_id kinds[PARTS] = {0,
                                                      PERSON_EVENT_MEMBERSHIP_VERIFIED,
                                                      PERSON_EVENT_CONTACT,
                                                      PERSON_EVENT_CONTACT,
                                                      PERSON_EVENT_ADDRESS,
                                                      PERSON_EVENT_NAME};
    begin(kinds[part], import);
    if (part == PERSON_PART_MEMBERSHIP) {
        strcpy(event.is.fact.association, "One");
        event.is.fact.until = FIRST_DAY + number * 7 % 13; /* both longer and shorter */
    } else if (part < PERSON_PART_EMAIL) {
        struct person_contact *contact = &event.is.contact.texts;
        strcpy(contact->association, "One");
        *(part == PERSON_PART_PHONE ? contact->phone : contact->postal) = (char)('a' + number);
    } else {
        event.is.sealed = (struct person_sealed){2, {0xf0, (uint8_t)number}};
    }
    ck_assert_int_eq(step(), WF_APPLIED);
}

/* 0: the part has no value. */
static int value_of(int part)
{
    const struct person_membership *membership = person_membership_at(&state, "One");
    const struct person_contact *contact = person_contact_at(&state, "One");
    if (part == PERSON_PART_MEMBERSHIP)
        return membership ? (membership->until - FIRST_DAY) * 2 % 13 : 0;
    if (part >= PERSON_PART_EMAIL)
        return (part == PERSON_PART_NAME ? state.name : state.email).bytes[1];
    const char *text = !contact ? "" : part == PERSON_PART_PHONE ? contact->phone : contact->postal;
    return text[0] ? text[0] - 'a' : 0;
}

static enum wf_step undo(int part, int import)
{
    begin(PERSON_EVENT_IMPORT_UNDONE, 0);
    strcpy(event.is.fact.association, "One");
    event.is.fact.part = part;
    (void)g_snprintf(event.is.fact.import, sizeof event.is.fact.import, "list-%d", import);
    return step();
}

static void undo_write(int number, int count)
{
    bool is_overwritten = false;
    for (int later = number + 1; later <= count; later++)
        is_overwritten |= writes[later].part == writes[number].part && !writes[later].is_import;
    ck_assert_int_eq(undo(writes[number].part, number), is_overwritten ? WF_REFUSED : WF_APPLIED);
    writes[number].is_undone = true;
}

static void check_values(int count)
{
    int expected[PARTS] = {0};
    for (int number = 1; number <= count; number++) {
        if (!writes[number].is_undone)
            expected[writes[number].part] = number;
    }
    for (int part = 1; part < PARTS; part++)
        ck_assert_int_eq(value_of(part), expected[part]);
}

static void open_person(void)
{
    application_script_open(&rules);
    memset(&state, 0, sizeof state);
}

static void close_person(void)
{
    application_script_close(&rules);
}

START_TEST(each_part_has_the_last_value_that_was_not_undone)
{
    const char *seed = getenv("ENDORSE_SEED");
    g_autoptr(GRand) dice = g_rand_new_with_seed(seed ? (guint32)strtoul(seed, NULL, 10) : 1);
    for (int walk = 0; walk < WALKS; walk++) {
        state = (struct person_state){.state = PERSON_KNOWN};
        for (int count = 1; count <= WRITES; count++) {
            writes[count] = (struct write){g_rand_int_range(dice, 1, PARTS),
                                           .is_import = g_rand_int_range(dice, 0, 4) > 0};
            set(writes[count].part, count, writes[count].is_import ? count : 0);
            int chosen = g_rand_int_range(dice, 1, 2 * count);
            if (chosen <= count && writes[chosen].is_import && !writes[chosen].is_undone)
                undo_write(chosen, count);
            check_values(count);
        }
        for (int number = 1; number <= WRITES; number++) {
            if (writes[number].is_import && !writes[number].is_undone)
                undo_write(number, WRITES);
            check_values(WRITES);
        }
    }
}
END_TEST

START_TEST(someone_new_goes_with_the_last_import_that_needs_them)
{
    set(PERSON_PART_NAME, 1, 1);
    set(PERSON_PART_PHONE, 2, 2);
    (void)undo(PERSON_PART_RECORD, 2);
    (void)undo(PERSON_PART_RECORD, 1);
    ck_assert_int_eq(value_of(PERSON_PART_NAME), 1);
    (void)undo(PERSON_PART_PHONE, 2);
    (void)undo(PERSON_PART_RECORD, 2);
    ck_assert_int_eq(state.state, PERSON_NONE);
    ck_assert_int_eq(effects.list[0].kind, PERSON_DROP_KEY);
}
END_TEST

START_TEST(someone_new_stays_once_anyone_has_worked_on_them)
{
    set(PERSON_PART_NAME, 1, 1);
    set(PERSON_PART_EMAIL, 2, 0);
    ck_assert_int_eq(undo(PERSON_PART_RECORD, 1), WF_IGNORED);
    ck_assert_int_eq(value_of(PERSON_PART_EMAIL), 2);
}
END_TEST

START_TEST(what_stays_for_its_age_is_not_just_called_changed)
{
    set(PERSON_PART_MEMBERSHIP, 1, 1);
    rules.now += 33 * WF_DAY;
    set(PERSON_PART_PHONE, 2, 0);
    ck_assert_int_eq(undo(PERSON_PART_MEMBERSHIP, 1), WF_REFUSED);
    ck_assert(strstr(person_reasons[PERSON_REASON_MEMBERSHIP_STAYS].text, "30 days"));
}
END_TEST

START_TEST(a_portal_cannot_pass_its_event_off_as_an_import)
{
    begin(PERSON_EVENT_NAME, 1);
    strcpy(event.meta.actor, "portal/MA");
    event.is.sealed.length = 1;
    ck_assert_int_eq(step(), WF_APPLIED);
    ck_assert_int_eq(state.change_count, 0);
}
END_TEST

/* Redaction and conflict tokens use a phone number and a mailing address, as they use the name. */
START_TEST(a_paper_hears_of_each_restored_text)
{
    state = (struct person_state){
        .state = PERSON_KNOWN, .link_count = 1, .links = {{"paper-1", "One", LINKED_PAPER}}};
    for (int part = 1; part < PARTS; part++) {
        int touched = 0;
        set(part, 1, 0);
        set(part, 2, 2);
        ck_assert_int_eq(undo(part, 2), WF_APPLIED);
        for (int32_t i = 0; i < effects.count; i++)
            touched += effects.list[i].kind == PERSON_TOUCHED;
        ck_assert_int_eq(touched, part != PERSON_PART_MEMBERSHIP);
    }
}
END_TEST

START_TEST(a_change_is_kept_for_exactly_32_days)
{
    for (int late = 0; late < 2; late++) {
        set(PERSON_PART_PHONE, 1, 1);
        rules.now += 32 * WF_DAY - WF_SECOND + late; /* A step takes a second. */
        set(PERSON_PART_POSTAL, 2 + late, 0);
        ck_assert_int_eq(undo(PERSON_PART_PHONE, 1), late ? WF_REFUSED : WF_APPLIED);
    }
}
END_TEST

START_TEST(the_seventeenth_change_replaces_the_first)
{
    state.state = PERSON_KNOWN;
    for (int number = 1; number <= 17; number++)
        set(PERSON_PART_PHONE, number, number);
    ck_assert_int_eq(undo(PERSON_PART_PHONE, 1), WF_REFUSED);
    ck_assert_int_eq(undo(PERSON_PART_PHONE, 2), WF_APPLIED);
}
END_TEST

TEST_MAIN("undo", .before_each = open_person, .after_each = close_person, .timeout = 120);
