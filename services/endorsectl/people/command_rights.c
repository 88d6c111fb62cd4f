/* endorsectl people: the commands for a person's rights over their data.  They find a person, export the copy of
 * what an association holds, join two records of one person, and order, cancel, or list erasures.  Each works at one
 * association, and reads the same views as its coordinator would.  Without --yes, `join` and `erase` only show what
 * they would do.  After a join, one record continues, and the other points to it with "joinedTo". */
#include "command_exam.h"
#include "ctl_drop.h"
#include "ctl_installation.h"
#include "ctl_locale.h"
#include "ctl_record.h"

#include "wf_own_data.h"
#include "wf_staff.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#include "ctl_rights_texts.def"

enum { FOUND_MAX = 50, JOIN_LOOKS = 100, JOIN_LOOK_MS = 100 };

/* One command, which reads as the association's coordinator would. */
struct request {
    struct ctl *ctl;
    const char *association, *person;
    struct wf_error *error;
};

/* Takes an answer, which then lives until the program ends. */
static json_t *keep(json_t *value)
{
    static json_t *answers;
    answers = answers ? answers : json_array();
    wf_append(answers, value);
    return value;
}

/* NULL: see the request's error. */
static json_t *ask(void *context, enum wf_message message, const char *to, json_t *arguments)
{
    struct request *request = context;
    json_t *answer = ctl_view(request->ctl, message, to, request->association, STAFF_COORDINATOR,
                              arguments, request->error);
    if (!answer && request->error->code == WF_NOT_FOUND)
        (void)wf_fail(request->error, WF_INVALID, "%s", TEXT_NO_PERSON);
    return answer;
}

static json_t *view(struct request *request, json_t *arguments)
{
    return ask(request, WF_MESSAGE_PEOPLE_READ, "intake", arguments);
}

static const json_t *read_person(struct request *request, const char *id)
{
    return view(request, json_pack("{s:s s:s}", "view", "one", "person", id));
}

/* Sets up the request. Returns an exit code, or -1 with an error, as a command does. */
static int begin(struct request *request, struct ctl *ctl, struct wf_error *error)
{
    *request = (struct request){
        .ctl = ctl, .person = "", .association = ctl_value(ctl, "--association"), .error = error};
    if (!request->association)
        return ctl_usage(ctl);
    if (ctl->word_count)
        request->person = ctl->words[0];
    if (ctl_installation_read(ctl, request->error))
        return -1;
    ctl_locale_use(ctl, request->association);
    return ctl->association ? CTL_OK : ctl_refuse(CTL_NO, TEXT_NO_ASSOCIATION);
}

static int begin_with_id(struct request *request, struct ctl *ctl, struct wf_error *error)
{
    int code = begin(request, ctl, error);
    return code || wf_id_is_valid(request->person) ? code : ctl_refuse(CTL_NO, TEXT_NO_PERSON);
}

static const char *const people_columns[] = {"id", "ID", "name", "NAME", "email", "EMAIL", NULL};

/* The people of an answer of the view "ids", in its order.  NULL: see the request's error. */
static json_t *rows_of(struct request *request, const json_t *found)
{
    const json_t *ids = json_object_get(found, "rows");
    json_t *rows = keep(json_array()), *people = NULL;
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        if (!(people = view(request, json_pack("{s:s s:s}", "view", "rows", "ids", id))))
            return NULL;
        (void)json_array_append(rows, json_object_get(people, id));
    }
    return found ? rows : NULL;
}

int ctl_people_find(struct ctl *ctl, struct wf_error *error)
{
    struct request request;
    int code = begin(&request, ctl, error);
    if (code)
        return code;
    if (!request.person[0] || !g_utf8_validate(request.person, -1, NULL))
        return ctl_usage(ctl);
    const json_t *found =
        view(&request, json_pack("{s:s s:s}", "view", "ids", "find", request.person));
    if (json_array_size(json_object_get(found, "rows")) > FOUND_MAX)
        return ctl_refuse(CTL_NO, TEXT_TOO_MANY);
    const json_t *rows = rows_of(&request, found);
    if (!rows)
        return -1;
    ctl_table(ctl, rows, TEXT_NO_MATCHES, people_columns);
    return CTL_OK;
}

/* ---- the copy ---- */

/* Returns the ratings of one request as JSON, or a string with the reason if they cannot be read. The act
 * RATINGS_READ must succeed before the text is asked for. */
static json_t *read_rating(void *context, const char *to, uint32_t number)
{
    struct request *request = context;
    Endorse__V1__RatingsRead read = ENDORSE__V1__RATINGS_READ__INIT;
    Endorse__V1__RatingsWanted wanted = ENDORSE__V1__RATINGS_WANTED__INIT;
    struct wf_error error = {0};
    read.request = wanted.request = number;
    struct ctl_answer answer = {0};
    const Endorse__V1__RatingsText *text = NULL;
    if (!ctl_ask(request->ctl, WF_MESSAGE_RATINGS_READ, to, 0, ctl_random_key(), &read.base,
                 &answer, &error) &&
        answer.ok)
        text = ctl_query(request->ctl, WF_MESSAGE_RATINGS_WANTED, to, 0, &wanted.base,
                         &endorse__v1__ratings_text__descriptor, &error);
    return keep(text ? json_loads(text->ratings_json, 0, NULL) : json_string(answer.reason));
}

/* Returns what the association holds about the person, or NULL. If their record was joined, it first switches the
 * request to the record that continues. */
static json_t *gather(struct request *request, bool with_ratings)
{
    const json_t *one = read_person(request, request->person);
    if (!one)
        return NULL;
    if (json_object_get(one, "joinedTo"))
        request->person = wf_text_in(one, "joinedTo");
    return wf_own_data_gather(&(struct wf_own_data_source){
        ask, request, request->ctl->policies, request->ctl->association, request->person,
        with_ratings ? read_rating : NULL});
}

static void print_lines(const char *heading, const json_t *lines, int margin)
{
    ctl_line(margin, heading);
    for (size_t i = 0; i < json_array_size(lines); i++)
        ctl_prose(stdout, margin + 2, json_string_value(json_array_get(lines, i)));
}

static void print_copy(const json_t *own_data)
{
    json_auto_t *sections = wf_own_data_sections(own_data);
    for (size_t i = 0; i < json_array_size(sections); i++) {
        const json_t *section = json_array_get(sections, i),
                     *rows = json_object_get(section, "rows");
        (void)printf("%s%s\n", i ? "\n" : "", wf_text_in(section, "title"));
        for (size_t n = 0; n < json_array_size(rows); n++)
            print_lines(wf_text_in(json_array_get(rows, n), "label"),
                        json_object_get(json_array_get(rows, n), "lines"), 2);
    }
}

static void record(const struct request *request, const char *what, const char *reason)
{
    ctl_record(request->ctl, request->association, what, ctl_format("person/%s", request->person),
               reason);
}

int ctl_people_export(struct ctl *ctl, struct wf_error *error)
{
    struct request request;
    int code = begin_with_id(&request, ctl, error);
    if (code)
        return code;
    json_auto_t *own_data = gather(&request, true);
    if (!own_data || ctl_desk_add_to_copy(ctl, request.person, own_data, request.error) ||
        ctl_record_first(ctl, request.association, TEXT_RECORD_COPY,
                         ctl_format("person/%s", request.person), NULL, request.error))
        return -1;
    if (ctl->json)
        ctl_json(own_data);
    else
        print_copy(own_data);
    return CTL_OK;
}

/* ---- a join that no single association may make ---- */

/* Polls until the other record shows that it was joined. The continuing record only forwards the
 * act, so its answer does not prove that. */
static bool has_ended(struct request *request, const char *id)
{
    for (int look = 0; look < JOIN_LOOKS; look++) {
        if (json_object_get(read_person(request, id), "joinedTo"))
            return true;
        g_usleep(JOIN_LOOK_MS * G_TIME_SPAN_MILLISECOND);
    }
    return false;
}

/* Asks what the join would give, without making it. With `is_standing`, renewal is asked about the standings, and
 * `are_same` stands for --same-payments. Otherwise intake is asked about the records, and it stands for
 * --same-hours. */
static const json_t *preview_join(struct request *request, bool is_standing, const char *other,
                                  bool are_same)
{
    return ask(request, is_standing ? WF_MESSAGE_RENEWALS_READ : WF_MESSAGE_PEOPLE_READ,
               is_standing ? "renewal" : "intake",
               json_pack("{s:s s:s s:s s:b}", "view", "joined", "person", request->person, "other",
                         other, is_standing ? "samePayments" : "sameHours", are_same));
}

/* Warns of the join's side effects, which the workspace would ask staff to confirm. */
static void warn_of_result(struct request *request, const char *other,
                           const Endorse__V1__PersonJoined *act)
{
    const json_t *joined = preview_join(request, true, other, act->same_payments);
    if (wf_flag_in(joined, "makesActive"))
        (void)fprintf(stderr, "%s\n", TEXT_MAKES_ACTIVE);
    /* Hours and payments each get a warning if their --same option would change the result. */
    if (strcmp(wf_text_in(preview_join(request, false, other, act->same_hours), "doubles"),
               wf_text_in(preview_join(request, false, other, true), "doubles")) != 0)
        (void)fprintf(stderr, "%s\n", TEXT_HOURS_ALIKE);
    if (json_array_size(json_object_get(joined, "payments")) >
        json_array_size(json_object_get(preview_join(request, true, other, true), "payments")))
        (void)fprintf(stderr, "%s\n", TEXT_PAYMENTS_ALIKE);
    wf_date on = (wf_date)wf_number_in(joined, "halfRemovedOn");
    char day[WF_DATE_TEXT];
    if (on == 0)
        return;
    wf_date_format(on, day);
    (void)fprintf(stderr, "%s\n", ctl_fill(TEXT_HALF_REMOVED, {"date", day}));
}

int ctl_people_join(struct ctl *ctl, struct wf_error *error)
{
    struct request request;
    Endorse__V1__PersonJoined act = ENDORSE__V1__PERSON_JOINED__INIT;
    const char *reason = ctl_value(ctl, "--reason"), *other = ctl->words[1];
    bool is_sure = ctl_flag(ctl, "--yes");
    act.same_payments = ctl_flag(ctl, "--same-payments");
    act.same_hours = ctl_flag(ctl, "--same-hours");
    int code = begin_with_id(&request, ctl, error);
    if (code || !wf_id_is_valid(other))
        return code ? code : ctl_refuse(CTL_NO, TEXT_NO_PERSON);
    const json_t *stays = read_person(&request, request.person);
    const json_t *ends = stays ? read_person(&request, other) : NULL;
    if (!ends)
        return -1;
    if (json_object_get(stays, "joinedTo") || json_object_get(ends, "joinedTo"))
        return ctl_refuse(CTL_NO, TEXT_JOINED_ALREADY);
    if (wf_flag_in(ends, "mustStay"))
        return ctl_refuse(CTL_NO, TEXT_MUST_STAY);
    if (!is_sure && !ctl->json)
        (void)printf("%s %s %s %s\n%s %s %s %s\n", TEXT_RECORD_STAYS, request.person,
                     wf_text_in(stays, "name"), wf_text_in(stays, "email"), TEXT_RECORD_ENDS, other,
                     wf_text_in(ends, "name"), wf_text_in(ends, "email"));
    warn_of_result(&request, other, &act);
    if (!is_sure)
        return ctl_refuse(CTL_NO, TEXT_JOIN_NEEDS_YES);
    if (!reason || !reason[0])
        return ctl_usage(ctl);
    act.other_person_id = other;
    act.reason = TEXT_SEE_RECORD;
    if (ctl_send(ctl, WF_MESSAGE_PERSON_JOINED, ctl_address(WF_INTAKE, "person", request.person),
                 &act.base, request.error))
        return -1;
    if (!has_ended(&request, other))
        return ctl_refuse(CTL_NO, ctl_fill(TEXT_NOT_JOINED, {"person", other}));
    record(&request, TEXT_RECORD_JOIN, reason);
    return ctl_done(ctl, ctl_fill(TEXT_JOINED, {"person", request.person}));
}

/* ---- erasure ---- */

static int preview_erasure(struct request *request)
{
    json_auto_t *own_data = gather(request, false);
    if (!own_data || ctl_desk_warn_of_erasure(request->ctl, request->person, request->error))
        return -1;
    const json_t *person = json_object_get(own_data, "person");
    json_t *others = rows_of(
        request, view(request, json_pack("{s:s s:s}", "view", "ids", "besides", request->person)));
    if (!others)
        return -1;
    json_auto_t *check = wf_own_data_erasure(own_data);
    if (request->ctl->json) {
        (void)json_object_set(check, "otherRecords", others);
        ctl_json(check);
    } else {
        (void)printf("%s %s %s\n", request->person, wf_text_in(person, "name"),
                     wf_text_in(person, "email"));
        print_lines(TEXT_GOES, json_object_get(check, "goes"), 0);
        print_lines(TEXT_STAYS, json_object_get(check, "stays"), 0);
    }
    if (!request->ctl->json && json_array_size(others) > 0) {
        ctl_prose(stdout, 0, TEXT_OTHER_RECORDS);
        ctl_table(request->ctl, others, "", people_columns);
    }
    return ctl_refuse(CTL_NO, TEXT_NEEDS_YES);
}

/* Schedules the person's erasure at the association, or cancels it if `is_undone` is set. */
static int send_erasure(struct request *request, bool is_undone)
{
    Endorse__V1__ErasureScheduled act = ENDORSE__V1__ERASURE_SCHEDULED__INIT;
    act.association = request->association;
    act.is_undone = is_undone;
    return ctl_send(request->ctl, WF_MESSAGE_ERASURE_SCHEDULED,
                    ctl_address(WF_INTAKE, "person", request->person), &act.base, request->error);
}

/* If the person's record was joined, switches to the record that continues. That one holds an
 * erasure order, and only it can say whether it accepted one. */
static void follow_join(struct request *request)
{
    const json_t *one = read_person(request, request->person);
    if (json_object_get(one, "joinedTo"))
        request->person = wf_text_in(one, "joinedTo");
}

int ctl_people_erase(struct ctl *ctl, struct wf_error *error)
{
    struct request request;
    const char *reason = ctl_value(ctl, "--reason");
    bool is_sure = ctl_flag(ctl, "--yes");
    int code = begin_with_id(&request, ctl, error);
    if (code || !is_sure)
        return code ? code : preview_erasure(&request);
    if (!reason || !reason[0])
        return ctl_usage(ctl);
    follow_join(&request);
    if (ctl_desk_warn_of_erasure(ctl, request.person, request.error) ||
        send_erasure(&request, false))
        return -1;
    record(&request, TEXT_RECORD_ERASE, reason);
    return ctl_done(ctl, ctl_fill(TEXT_ORDERED, {"person", request.person},
                                  {"association", request.association}));
}

int ctl_people_keep(struct ctl *ctl, struct wf_error *error)
{
    struct request request;
    int code = begin_with_id(&request, ctl, error);
    if (code)
        return code;
    follow_join(&request);
    if (send_erasure(&request, true))
        return -1;
    record(&request, TEXT_RECORD_KEEP, NULL);
    return ctl_done(ctl, TEXT_KEPT);
}

int ctl_people_erasures(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"id", "ID", "name", "NAME", "when", "WHEN", NULL};
    struct request request;
    int code = begin(&request, ctl, error);
    if (code)
        return code;
    json_t *rows = json_object_get(view(&request, json_pack("{s:s}", "view", "erasures")), "rows");
    if (!rows)
        return -1;
    FOR_EACH_IN (row, rows) {
        wf_put_text(row, "when", ctl_locale_moment(ctl, wf_number_in(row, "erasesAt")));
    }
    ctl_table(ctl, rows, TEXT_NONE_WAITS, columns);
    return CTL_OK;
}

/* Cancels all waiting erasures. One answer lists only some, so it asks until the list is empty. */
static int drop_erasures(struct request *request, json_t *dropped)
{
    for (;;) {
        const json_t *list = view(request, json_pack("{s:s}", "view", "erasures"));
        const json_t *rows = json_object_get(list, "rows");
        if (!json_array_size(rows))
            return rows ? 0 : -1;
        for (size_t i = 0; i < json_array_size(rows); i++) {
            request->person = wf_text_in(json_array_get(rows, i), "id");
            if (send_erasure(request, true))
                return -1;
            record(request, TEXT_RECORD_KEEP, TEXT_RESTORE_DROPPED);
            wf_append(dropped, json_pack("{s:s s:s s:s}", "kind", "person", "id", request->person,
                                         "association", request->association));
        }
    }
}

int ctl_drop_people_erasures(struct ctl *ctl, const char *association, json_t *dropped,
                             struct wf_error *error)
{
    return drop_erasures(&(struct request){.ctl = ctl, .association = association, .error = error},
                         dropped);
}
