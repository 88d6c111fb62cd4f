/* Converts a person's record to and from its stored fields.  The tables give each member its stored number: the single
 * values go in the field "head", and each list is a collection.  Sealed texts are fields of their own.  A few facts are
 * written a second time as plain fields, for programs that do not decode the record.  Stored numbers and names must
 * never change. */
#include "person_codec.h"

#include "person_link_rows.h"
#include "record_collection.h"

#include <string.h>

static const char *state_name(int value)
{
    return person_state_name((enum person_state_id)value);
}

#define CORRECTION(first, detail)                                                                  \
    RECORD(first, LONG, person_state, known.corrections[detail].at),                               \
        RECORD(first + 1, LONG, person_state, known.corrections[detail].ahead),                    \
        RECORD(first + 2, TEXT, person_state, known.corrections[detail].association),              \
        RECORD(first + 3, BOOL, person_state, known.corrections[detail].is_followed),              \
        RECORD(first + 4, LONG, person_state, known.corrections[detail].reversed_at)
static const char *const replaced_fields[PERSON_DETAILS] = {
    "replaced-name", "replaced-email", "replaced-residence", "replaced-language",
    "replaced-profile"};

static const struct record_member head[] = {
    RECORD_ENUM(1, person_state, state, state_name, PERSON_STATE_COUNT),
    RECORD(2, TEXT, person_state, keeper),
    RECORD(3, TEXT, person_state, region),
    RECORD(4, TEXT, person_state, country),
    RECORD(5, LONG, person_state, key_due),
    RECORD(6, TEXT, person_state, reader),
    RECORD(7, INT, person_state, pages),
    RECORD(8, BOOL, person_state, is_listed),
    RECORD(9, TEXT, person_state, joined),
    RECORD(10, TEXT, person_state, erasure),
    RECORD(11, LONG, person_state, addressed_at),
    RECORD(30, TEXT, person_state, enroller),
    RECORD(31, BOOL, person_state, has_bounced),
    RECORD(32, TEXT, person_state, unreleased),
    RECORD(12, LONG, person_state, known.replaced_at),
    RECORD(13, LONG, person_state, known.stated_at.name),
    RECORD(14, LONG, person_state, known.stated_at.address),
    RECORD(15, LONG, person_state, known.stated_at.residence),
    RECORD(16, LONG, person_state, known.stated_at.language),
    RECORD(17, LONG, person_state, known.stated_at.profile),
    RECORD(33, TEXT, person_state, joined_last),
    RECORD(40, TEXT, person_state, language),
    RECORD(41, INT, person_state, archived_count),
    RECORD(42, INT, person_state, closed_before),
    RECORD(43, TEXT, person_state, pick.association),
    RECORD(44, TEXT, person_state, pick.by),
    RECORD(45, TEXT, person_state, pick.supervisor),
    RECORD(60, TEXT, person_state, join_order.into),
    RECORD(61, TEXT, person_state, join_order.actor),
    RECORD(62, TEXT, person_state, join_order.event),
    RECORD(63, LONG, person_state, join_order.due),
    RECORD(64, LONG, person_state, join_order.asked_at),
    RECORD(65, BOOL, person_state, join_order.same_payments),
    RECORD(66, BOOL, person_state, join_order.same_hours),
    RECORD(67, LONG, person_state, join_order.holdings),
    RECORD(68, LONG, person_state, join_order.into_holdings),
    RECORD(100, TEXT, person_state, history_claim.association),
    RECORD(101, TEXT, person_state, history_claim.name),
    RECORD(102, TEXT, person_state, history_claim.email),
    RECORD(103, LONG, person_state, history_claim.at),
    CORRECTION(70, PERSON_DETAIL_NAME),
    CORRECTION(75, PERSON_DETAIL_ADDRESS),
    CORRECTION(80, PERSON_DETAIL_RESIDENCE),
    CORRECTION(85, PERSON_DETAIL_LANGUAGE),
    CORRECTION(90, PERSON_DETAIL_PROFILE),
};
static const struct record_member membership_rows[] = {
    RECORD(1, TEXT, person_membership, association),
    RECORD(2, DATE, person_membership, until),
    RECORD(3, LONG, person_membership, verified_at),
    RECORD(4, LONG, person_membership, cut_at),
    RECORD(5, INT, person_membership, cut_until),
    RECORD(6, LONG, person_membership, verified_ahead),
    RECORD(7, LONG, person_membership, cut_ahead),
};
static const struct record_member contact_rows[] = {
    RECORD(1, TEXT, person_contact, association),
    RECORD(2, TEXT, person_contact, phone),
    RECORD(3, TEXT, person_contact, postal),
};
static const struct record_member enrolment_rows[] = {
    RECORD(1, TEXT, person_enrolment, association),
    RECORD(2, INT, person_enrolment, category),
    RECORD(3, INT, person_enrolment, age_line),
    RECORD(4, DATE, person_enrolment, until),
};
static const struct record_member portal_rows[] = {
    RECORD(1, TEXT, person_portal, association),
    RECORD(2, TEXT, person_portal, portal),
};
static const struct record_member standing_rows[] = {
    RECORD(1, TEXT, person_standing, association), RECORD(2, INT, person_standing, category),
    RECORD(3, INT, person_standing, age_line),     RECORD(4, INT, person_standing, status),
    RECORD(5, DATE, person_standing, since),       RECORD(6, DATE, person_standing, renewal_due),
    RECORD(7, TEXT, person_standing, application), RECORD(8, INT, person_standing, ended),
    RECORD(20, INT, person_standing, ended_by),    RECORD(21, INT, person_standing, listed_until),
    RECORD(22, BOOL, person_standing, has_moved),  RECORD(23, INT, person_standing, remains),
    RECORD(24, LONG, person_standing, valid_from), RECORD(25, INT, person_standing, held_from),
    RECORD(26, INT, person_standing, endorsed_on), RECORD(27, BOOL, person_standing, is_emerging),
};
static const struct record_member arrival_rows[] = {
    RECORD(1, TEXT, person_arrival, association),
    RECORD(2, INT, person_arrival, tie),
    RECORD(3, INT, person_arrival, other_count),
};
static const struct record_member death_rows[] = {
    RECORD(1, TEXT, person_death, association),
    RECORD(2, DATE, person_death, on),
};

static const struct record_member sanction_rows[] = {
    RECORD(1, TEXT, person_sanction, association),
    RECORD(2, INT, person_sanction, state),
    RECORD(3, DATE, person_sanction, ended_on),
    RECORD(4, LONG, person_sanction, as_of),
};

static const struct record_member activity_rows[] = {
    RECORD(1, TEXT, person_activity, id),
    RECORD(2, INT, person_activity, topic),
    RECORD(3, INT, person_activity, training),
    RECORD(4, INT, person_activity, rsc),
    RECORD(5, BOOL, person_activity, peer),
    RECORD(6, BOOL, person_activity, reviewing),
    RECORD(7, DATE, person_activity, from),
    RECORD(8, DATE, person_activity, until),
    RECORD(9, TEXT, person_activity, provider),
    RECORD(10, BOOL, person_activity, is_asked),
    RECORD(11, INT, person_activity, categories),
    RECORD(12, BOOL, person_activity, is_followed),
    RECORD(13, BOOL, person_activity, is_keepers),
    RECORD(14, TEXT, person_activity, association),
    RECORD(15, LONG, person_activity, details),
    RECORD(16, BOOL, person_activity, is_edited),
    RECORD(17, BOOL, person_activity, is_restated),
    RECORD(18, BYTES, person_activity, former),
    RECORD(19, TEXT, person_activity, unchecked_at),
    RECORD(20, TEXT, person_activity, unproven_at),
};
static const struct record_member span_rows[] = {
    RECORD(1, TEXT, person_span, association), RECORD(2, INT, person_span, category),
    RECORD(3, INT, person_span, age_line),     RECORD(4, DATE, person_span, from),
    RECORD(5, DATE, person_span, until),       RECORD(6, BOOL, person_span, is_verified),
    RECORD(7, TEXT, person_span, linked_at),
};
static const struct record_member recognition_rows[] = {
    RECORD(1, TEXT, person_recognition, association),
    RECORD(2, TEXT, person_recognition, as),
    RECORD(3, TEXT, person_recognition, goes_on_as),
};

static const struct record_member other_rows[] = {RECORD(1, TEXT, person_other, id)};

static const struct record_member claim_rows[] = {
    RECORD(1, TEXT, person_claim, association),   RECORD(2, TEXT, person_claim, portal),
    RECORD(3, INT, person_claim, finding),        RECORD(4, BOOL, person_claim, name_differs),
    RECORD(5, BOOL, person_claim, email_differs), RECORD(6, BOOL, person_claim, is_ruled),
    RECORD(7, BOOL, person_claim, name_agrees),
};
static const struct record_member hold_rows[] = {
    RECORD(1, TEXT, person_hold, association),
    RECORD(2, TEXT, person_hold, portal),
    RECORD(3, LONG, person_hold, noticed_at),
    RECORD(4, BOOL, person_hold, has_ended_links),
};
static const struct record_member named_rows[] = {RECORD(1, TEXT, person_named, association)};

static const struct record_member erasure_rows[] = {
    RECORD(1, TEXT, person_erasure, association),   RECORD(2, LONG, person_erasure, due),
    RECORD(3, LONG, person_erasure, key_due),       RECORD(4, BOOL, person_erasure, is_owed),
    RECORD(5, TEXT, person_erasure, portal),        RECORD(6, TEXT, person_erasure, event),
    RECORD(7, TEXT, person_erasure, keeper_serves), RECORD(8, INT, person_erasure, done_on),
};

static const struct record_member change_rows[] = {
    RECORD(1, TEXT, person_change, association),
    RECORD(2, TEXT, person_change, import),
    RECORD(3, INT, person_change, part),
    RECORD(4, LONG, person_change, at),
    RECORD(5, TEXT, person_change, former),
    RECORD(6, TEXT, person_change, membership.association),
    RECORD(7, INT, person_change, membership.until),
    RECORD(8, LONG, person_change, membership.verified_at),
    RECORD(9, LONG, person_change, membership.cut_at),
    RECORD(10, INT, person_change, membership.cut_until),
    RECORD(11, LONG, person_change, membership.verified_ahead),
    RECORD(12, LONG, person_change, membership.cut_ahead),
};
static const struct record_member removed_rows[] = {WF_REMOVED_RECORD};

static const struct record_collection collections[] = {
    RECORD_COLLECTION("removed", person_state, removed_hours.count, removed_hours.entries,
                      WF_REMOVED_MAX, removed_rows, NULL),
    RECORD_COLLECTION("change", person_state, change_count, changes, PERSON_CHANGES, change_rows,
                      NULL),
    RECORD_COLLECTION("erasure", person_state, erasure_count, erasures, PERSON_ERASURES,
                      erasure_rows, NULL),
    RECORD_COLLECTION("claim", person_state, known.claim_count, known.claims, PERSON_CLAIMS,
                      claim_rows, NULL),
    RECORD_COLLECTION("hold", person_state, known.hold_count, known.holds, PERSON_ASSOCIATIONS,
                      hold_rows, NULL),
    RECORD_COLLECTION("unproven", person_state, known.unproven_count, known.unproven,
                      PERSON_ASSOCIATIONS, portal_rows, NULL),
    RECORD_COLLECTION("named", person_state, known.named_count, known.named, PERSON_PORTALS,
                      named_rows, NULL),
    RECORD_COLLECTION("other", person_state, other_count, others, PERSON_OTHERS, other_rows, NULL),
    RECORD_COLLECTION("membership", person_state, membership_count, memberships, PERSON_MEMBERSHIPS,
                      membership_rows, NULL),
    RECORD_COLLECTION("contact", person_state, contact_count, contacts, PERSON_CONTACTS,
                      contact_rows, NULL),
    RECORD_COLLECTION("enrolment", person_state, enrolment_count, enrolments, PERSON_ENROLMENTS,
                      enrolment_rows, NULL),
    RECORD_COLLECTION("link", person_state, link_count, links, PERSON_LINKS, person_link_rows,
                      NULL),
    RECORD_COLLECTION("opposed", person_state, opposed_count, opposed, PERSON_OPPOSED,
                      person_link_rows, NULL),
    RECORD_COLLECTION("portal", person_state, portal_count, portals, PERSON_PORTALS, portal_rows,
                      NULL),
    RECORD_COLLECTION("standing", person_state, standing_count, standings, PERSON_STANDINGS,
                      standing_rows, NULL),
    RECORD_COLLECTION("sanction", person_state, sanction_count, sanctions, PERSON_STANDINGS,
                      sanction_rows, NULL),
    RECORD_COLLECTION("activity", person_state, activity_count, activities, PERSON_ACTIVITIES,
                      activity_rows, NULL),
    RECORD_COLLECTION("arrival", person_state, arrival_count, arrivals, PERSON_PORTALS,
                      arrival_rows, NULL),
    RECORD_COLLECTION("death", person_state, death_count, deaths, PERSON_DEATHS, death_rows, NULL),
    RECORD_COLLECTION("closed", person_state, closed_count, closed, PERSON_CLOSED, person_link_rows,
                      NULL),
    RECORD_COLLECTION("joint", person_state, joint_count, joint, PERSON_JOINT, person_link_rows,
                      NULL),
    RECORD_COLLECTION("span", person_state, span_count, spans, PERSON_SPANS, span_rows, NULL),
    RECORD_COLLECTION("recognition", person_state, recognition_count, recognitions,
                      PERSON_RECOGNITIONS, recognition_rows, NULL),
};
enum { COLLECTIONS = sizeof collections / sizeof collections[0] };

static void write_sealed(const char *name, const struct person_sealed *sealed,
                         struct wf_fields *fields)
{
    if (sealed->length > 0)
        wf_fields_add(fields, wf_bytes_of(name),
                      (struct wf_bytes){.data = sealed->bytes, .length = sealed->length});
}

/* Writes a list of associations as its own field, for programs that use only wf_people.h. */
static void write_codes(const char *name, struct wf_buffer *codes, struct wf_fields *fields)
{
    if (codes->length > 0)
        wf_fields_add(fields, wf_bytes_of(name), wf_buffer_bytes(codes));
    wf_buffer_fini(codes);
}

static void write_erased_and_held(const struct person_state *person, struct wf_fields *fields)
{
    struct wf_buffer erased = {0}, held = {0};
    FOR_EACH (erasure, erasures, person) {
        if (erasure->due == 0)
            wf_buffer_format(&erased, "%s ", erasure->association);
    }
    for (int32_t i = 0; i < person->known.hold_count; i++)
        wf_buffer_format(&held, "%s ", person->known.holds[i].association);
    write_codes("erased", &erased, fields);
    write_codes("withheld", &held, fields);
    if (person->death_count > 0)
        wf_fields_add(fields, wf_bytes_of("died"), wf_bytes_of("1"));
}

static void write_all_but_lists(const struct person_state *person, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", person, fields);
    write_sealed("name", &person->name, fields);
    write_sealed("email", &person->email, fields);
    write_erased_and_held(person, fields);
    if (person->language[0]) /* for the courier, which does not read the head */
        wf_fields_add(fields, wf_bytes_of("language"), wf_bytes_of(person->language));
    write_sealed("sign-in", &person->sign_in, fields);
    write_sealed("replaced", &person->known.replaced, fields);
    for (size_t i = 0; i < PERSON_DETAILS; i++)
        write_sealed(replaced_fields[i], &person->known.corrections[i].replaced, fields);
    if (person->profile.length > 0)
        wf_fields_add(
            fields, wf_bytes_of("profile"),
            (struct wf_bytes){.data = person->profile.bytes, .length = person->profile.length});
}

void person_write(const void *state, struct wf_fields *fields)
{
    write_all_but_lists(state, fields);
    record_write_collections(collections, COLLECTIONS, state, fields);
    wf_fields_sort(fields);
}

void person_write_folded(const struct person_state *state, struct wf_fields *fields)
{
    write_all_but_lists(state, fields);
    record_fold_collections(collections, COLLECTIONS, state, fields);
    wf_fields_sort(fields);
}

void person_write_activity(const struct person_activity *activity, struct wf_buffer *bytes)
{
    record_write(RECORD_TABLE(activity_rows), activity, bytes);
}

int person_read_activity(struct wf_bytes bytes, struct person_activity *activity,
                         struct wf_error *error)
{
    return record_read(RECORD_TABLE(activity_rows), bytes, activity, error);
}

static int read_bytes(const struct wf_fields *fields, const char *name, uint8_t *bytes, size_t room,
                      uint16_t *length, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, name);
    if (!field)
        return 0;
    if (field->value.length > room)
        return wf_fail(error, WF_BROKEN, "stored %s of a person is too long", name);
    *length = (uint16_t)field->value.length;
    memcpy(bytes, field->value.data, field->value.length);
    return 0;
}

static int read_sealed(const struct wf_fields *fields, const char *name,
                       struct person_sealed *sealed, struct wf_error *error)
{
    return read_bytes(fields, name, sealed->bytes, sizeof sealed->bytes, &sealed->length, error);
}

int person_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct person_state *person = state;
    const struct wf_field *head_field = wf_fields_find(fields, "head");
    if (fields->count == 0)
        return 0;
    if (!head_field)
        return wf_fail(error, WF_BROKEN, "person has fields but no head");
    if (record_read(RECORD_TABLE(head), head_field->value, state, error) < 0 ||
        read_sealed(fields, "name", &person->name, error) < 0 ||
        read_sealed(fields, "email", &person->email, error) < 0 ||
        read_sealed(fields, "sign-in", &person->sign_in, error) < 0 ||
        read_sealed(fields, "replaced", &person->known.replaced, error) < 0 ||
        read_bytes(fields, "profile", person->profile.bytes, sizeof person->profile.bytes,
                   &person->profile.length, error) < 0)
        return -1;
    for (size_t i = 0; i < PERSON_DETAILS; i++) {
        if (read_sealed(fields, replaced_fields[i], &person->known.corrections[i].replaced, error) <
            0)
            return -1;
    }
    return record_read_collections(collections, COLLECTIONS, fields, state, error);
}
