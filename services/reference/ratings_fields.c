/* Stored fields: "head" holds what all requests share, and "request:000" and so on hold one
 * request each.  Never change a number or a name. */
#include "ratings_service.h"

#include "record_words.h"

static const char *state_name(int value)
{
    return ratings_state_text((enum ratings_state_name)value);
}

static const struct record_member head[] = {
    RECORD(1, TEXT, ratings_state, applicant_id),
    RECORD(2, TEXT, ratings_state, association),
    RECORD(3, INT, ratings_state, category),
    RECORD(4, INT, ratings_state, age_line),
};
static const struct record_member request[] = {
    RECORD(1, INT, ratings_request, number),
    RECORD_ENUM(2, ratings_request, state, state_name, RATINGS_STATE_COUNT),
    RECORD(3, TEXT, ratings_request, rater_id),
    RECORD(4, INT, ratings_request, role),
    RECORD(5, BOOL, ratings_request, waived),
    RECORD(6, INT, ratings_request, generation),
    RECORD(7, LONG, ratings_request, asked_at),
    RECORD(8, LONG, ratings_request, link_at),
    RECORD(9, LONG, ratings_request, link_until),
    RECORD(10, LONG, ratings_request, mailed_at),
    RECORD(11, INT, ratings_request, reminders),
    RECORD(12, LONG, ratings_request, answered_at),
    RECORD(13, LONG, ratings_request, valid_until),
    RECORD(14, INT, ratings_request, not_enough),
    RECORD(15, INT, ratings_request, recommendation),
    RECORD(16, TEXT, ratings_request, form),
    RECORD(17, INT, ratings_request, form_version),
    RECORD(18, INT, ratings_request, paper.length),
    RECORD(19, BYTES, ratings_request, paper.sha256),
    RECORD(20, LONG, ratings_request, copied_at),
    RECORD(21, INT, ratings_request, promise),
    RECORD(22, INT, ratings_request, means[0]),
    RECORD(23, INT, ratings_request, means[1]),
    RECORD(24, INT, ratings_request, means[2]),
    RECORD(25, BOOL, ratings_request, marked),
    RECORD(26, LONG, ratings_request, read_at),
    RECORD(27, TEXT, ratings_request, reader),
    RECORD(28, TEXT, ratings_request, late_letter),
    RECORD(29, INT, ratings_request, late_days),
    RECORD(30, TEXT, ratings_request, failed_letter),
    RECORD(31, BOOL, ratings_request, may_change),
    RECORD(32, INT, ratings_request, change.length),
    RECORD(33, BYTES, ratings_request, change.sha256),
    RECORD(34, TEXT, ratings_request, language),
    RECORD(35, INT, ratings_request, renewals),
    RECORD(36, LONG, ratings_request, renewed_at),
    RECORD(37, BOOL, ratings_request, is_reason_erased),
    RECORD(38, INT, ratings_request, category),
    RECORD(39, INT, ratings_request, age_line),
    RECORD(40, INT, ratings_request, means[3]),
    RECORD(41, INT, ratings_request, means[4]),
    RECORD(42, INT, ratings_request, means[5]),
    RECORD(43, INT, ratings_request, means[6]),
    RECORD(44, INT, ratings_request, means[7]),
    RECORD(45, INT, ratings_request, means[8]),
    RECORD(46, INT, ratings_request, means[9]),
    RECORD(47, INT, ratings_request, means[10]),
    RECORD(48, INT, ratings_request, means[11]),
    RECORD(49, INT, ratings_request, former_role),
};
static_assert(WF_FORM_SECTIONS_MAX == 12, "each mean needs a row above");
static const struct record_collection requests[] = {
    RECORD_COLLECTION("request", ratings_state, request_count, requests, RATINGS_REQUESTS_MAX,
                      request, NULL),
};

#include "migrations/ratings_format1.def"

/* Rejects damaged records that the core could not handle safely. */
static int check(const struct ratings_state *ratings, struct wf_error *error)
{
    const char *broken;
    return ratings_are_valid(ratings, &broken) ? 0
                                               : wf_fail(error, WF_BROKEN, "ratings: %s", broken);
}

int ratings_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *stored = wf_fields_find(fields, "head");
    int result = 0;
    if (!stored)
        return record_read_headless(fields, error);
    if (record_is_words(fields, "head"))
        result =
            record_read_words(format_1, sizeof format_1 / sizeof format_1[0], fields, state, error);
    else if (record_read(RECORD_TABLE(head), stored->value, state, error) ||
             record_read_collections(requests, 1, fields, state, error))
        result = -1;
    return result ? result : check(state, error);
}

void ratings_write(const void *state, struct wf_fields *fields)
{
    const struct ratings_state *ratings = state;
    if (!ratings->applicant_id[0])
        return;
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(requests, 1, state, fields);
    wf_fields_sort(fields);
}
