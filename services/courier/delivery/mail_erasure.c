/* After a person is erased, withdraws the unsent letters that are to or about them, and deletes their emails from the
 * maildir that stands in for a missing relay.  Both scans check a few letters in each turn of the loop.  A kept file is
 * named after its letter, whose stored state says whom it concerns.  If that state has been removed, the letter's first
 * journal line in the audit copy is asked for instead. */
#include "mail_erasure.h"

#include "courier_acts.h"
#include "effect_codec.h"
#include "last_refusals.h"
#include "wf_archive.h"
#include "wf_config.h"
#include "wf_entry.h"
#include "wf_log.h"
#include "wf_mail_return.h"
#include "wf_people.h"
#include "wf_personal.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/journal.pb-c.h"

#include <errno.h>
#include <glib.h>
#include <unistd.h>

enum { LETTERS_A_TURN = 32 };
static const wf_time retry_after = 3 * WF_SECOND;
/* Only one instance hears of an erasure, so several look at their letters this often. */
static const wf_time between_rounds = 10 * WF_MINUTE;

struct mail_erasure {
    struct courier *courier;
    char *folder;
    char *mark;          /* path of a file that exists during a scan, so a restart resumes it */
    bool needs_new_scan; /* an erasure came since `paths` was listed */
    GPtrArray *paths;    /* still to look at; NULL: none are */
    char *asked_path;    /* the path about which the audit copy is being asked, or NULL */
    wf_time again_at;    /* after a failure, when the scan of `paths` goes on */
    GQueue unsent;       /* IDs of undelivered letters that are still to be looked at */
    wf_time round_at;    /* when all of them are listed next; 0 at the start */
    wf_time unsent_at;   /* after a failure, when the scan of `unsent` goes on */
};

struct mail_erasure *mail_erasure_create(struct courier *courier)
{
    struct mail_erasure *erasure = g_new0(struct mail_erasure, 1);
    const char *state = wf_config_text(courier->config, "state_dir");
    erasure->courier = courier;
    erasure->folder = g_strdup_printf("%s/mail", state);
    erasure->mark = g_strdup_printf("%s/.erasing", erasure->folder);
    erasure->needs_new_scan = access(erasure->mark, F_OK) == 0;
    return erasure;
}

void mail_erasure_destroy(struct mail_erasure **erasure)
{
    if (!*erasure)
        return;
    g_clear_pointer(&(*erasure)->paths, g_ptr_array_unref);
    g_queue_clear_full(&(*erasure)->unsent, g_free);
    g_free((*erasure)->asked_path);
    g_free((*erasure)->mark);
    g_free((*erasure)->folder);
    g_clear_pointer(erasure, g_free);
}

/* ---- one letter ---- */

/* A registry watcher can subscribe again and so has no erasure mark.  No address means erased. */
static int is_one_erased(struct courier *courier, const struct wf_about *about, bool *is_erased,
                         struct wf_error *error)
{
    struct wf_person_card card = {0};
    if (!wf_is_watcher(about->person))
        return wf_personal_is_erased(courier->people, about, is_erased, error);
    memcpy(card.id, about->person, sizeof card.id);
    int result = wf_people_read(courier->people, courier->person_key, &card, 1, error);
    *is_erased = !result && !card.email[0];
    explicit_bzero(&card, sizeof card);
    return result && error->code != WF_BROKEN ? -1 : 0;
}

static int is_anyone_erased(struct courier *courier, const char *association,
                            const char *const people[static 2], bool *is_erased,
                            struct wf_error *error)
{
    *is_erased = false;
    for (size_t i = 0; i < 2 && !*is_erased; i++) {
        struct wf_about about = {0};
        (void)g_strlcpy(about.person, people[i], sizeof about.person);
        (void)g_strlcpy(about.association, association, sizeof about.association);
        if (is_one_erased(courier, &about, is_erased, error) &&
            (wf_store_reconnect(courier->people, error) ||
             is_one_erased(courier, &about, is_erased, error)))
            return -1;
    }
    return 0;
}

/* `is_known` stays false if the letter has been removed. */
static int judge_effect(struct courier *courier, const char *id, bool *is_known, bool *is_erased,
                        struct wf_error *error)
{
    struct effect *effect = g_new0(struct effect, 1);
    struct wf_load load = {.kind = effect_machine.kind, .id = id};
    const struct effect_mail *mail = &effect->mail;
    int result = wf_store_load(wf_worker_store(courier->worker), &load, 1, error);
    *is_known = !result && load.fields.count &&
                !effect_machine.read(&load.fields, effect, &(struct wf_error){0}) &&
                mail->to_person[0];
    wf_fields_fini(&load.fields);
    if (*is_known)
        result = is_anyone_erased(courier, mail->association,
                                  (const char *const[]){mail->to_person, mail->about_person},
                                  is_erased, error);
    g_free(effect);
    return result;
}

static int withdraw_if_erased(struct courier *courier, const char *id, bool *is_erased,
                              struct wf_error *error)
{
    static const Endorse__V1__MailWithdrawn withdrawn = ENDORSE__V1__MAIL_WITHDRAWN__INIT;
    bool is_known = false;
    if (courier->people && judge_effect(courier, id, &is_known, is_erased, error))
        return -1;
    if (*is_erased)
        courier_submit(courier->worker, WF_MESSAGE_MAIL_TAKEN_BACK, effect_machine.kind, id,
                       "erased", &withdrawn.base);
    return 0;
}

int mail_erasure_check_retry(void *service, const struct wf_event_meta *meta,
                             struct wf_bytes payload, struct wf_buffer *kept,
                             struct wf_error *error)
{
    bool is_erased = false;
    if (withdraw_if_erased(service, meta->self.id, &is_erased, error))
        return -1;
    wf_buffer_append(kept, payload.data, payload.length);
    return is_erased ? wf_fail(error, WF_NOT_FOUND, "the person was erased") : 0;
}

static int delete_if(bool is_erased, const char *path, struct wf_error *error)
{
    if (is_erased && unlink(path) && errno != ENOENT)
        return wf_fail(error, WF_AGAIN, "cannot delete a kept email: %s", strerror(errno));
    return 0;
}

static void try_later(struct mail_erasure *erasure, char *path, const struct wf_error *error)
{
    struct wf_clock *clock = wf_worker_clock(erasure->courier->worker);
    wf_log(WF_LOG_MAIL_KEPT, "cause=%s", error->text);
    g_ptr_array_insert(erasure->paths, 0, path);
    erasure->again_at = clock->monotonic(clock) + retry_after;
}

/* The first journal line of a letter has its request, which names the people. */
static int judge_line(struct mail_erasure *erasure, const ProtobufCBinaryData *bytes,
                      struct wf_error *error)
{
    Endorse__V1__JournalLine *line =
        endorse__v1__journal_line__unpack(NULL, bytes->len, bytes->data);
    Endorse__V1__MailRequested *mail =
        line && wf_message_find(line->type) == WF_MESSAGE_MAIL_REQUESTED
            ? endorse__v1__mail_requested__unpack(NULL, line->payload.len, line->payload.data)
            : NULL;
    bool is_erased = false;
    int result =
        mail ? is_anyone_erased(erasure->courier, mail->association,
                                (const char *const[]){mail->to_person_id, mail->about_person_id},
                                &is_erased, error)
             : 0;
    endorse__v1__mail_requested__free_unpacked(mail, NULL);
    endorse__v1__journal_line__free_unpacked(line, NULL);
    return result ? -1 : delete_if(is_erased, erasure->asked_path, error);
}

static void take_answer(void *context, const struct wf_outcome *outcome)
{
    struct mail_erasure *erasure = context;
    struct wf_error error = {0};
    Endorse__V1__LinesGiven *given =
        outcome->reply == WF_REPLY_OK
            ? endorse__v1__lines_given__unpack(NULL, outcome->payload.length, outcome->payload.data)
            : NULL;
    if (!given)
        (void)wf_fail(&error, WF_AGAIN, "endorse-audit does not answer");
    if (!given || (given->n_lines && judge_line(erasure, &given->lines[0], &error)))
        try_later(erasure, g_steal_pointer(&erasure->asked_path), &error);
    g_clear_pointer(&erasure->asked_path, g_free);
    endorse__v1__lines_given__free_unpacked(given, NULL);
}

static void ask_copy(struct mail_erasure *erasure, const char *path, const char *id)
{
    Endorse__V1__LinesWanted wanted = ENDORSE__V1__LINES_WANTED__INIT;
    g_autofree char *aggregate = g_strdup_printf("%s/%s", effect_machine.kind, id);
    if (!wf_archive_is_there(erasure->courier->worker))
        return;
    wanted.owner = wf_service_name(WF_COURIER);
    wanted.partition = wf_partition(id);
    wanted.aggregate = aggregate;
    wanted.limit = 1;
    erasure->asked_path = g_strdup(path);
    wf_archive_ask(erasure->courier->worker, WF_MESSAGE_LINES_WANTED, &wanted.base, &wanted.proof,
                   take_answer, erasure);
}

/* Deletes the kept email at `path` if it concerns an erased person, or asks the audit copy if its letter is no
 * longer stored.  The letter's ID is the file's name up to a colon, after which a mail program may have added flags. */
static int check_kept_email(struct mail_erasure *erasure, const char *path, struct wf_error *error)
{
    const char *name = strrchr(path, '/') + 1;
    g_autofree char *id = g_strndup(name, strcspn(name, ":"));
    bool is_known = false, is_erased = false;
    if (!wf_id_is_valid(id))
        return 0;
    if (g_str_has_prefix(id, WF_MAIL_TEST_ID)) /* No record says whose address it holds. */
        return delete_if(true, path, error);
    if (judge_effect(erasure->courier, id, &is_known, &is_erased, error))
        return -1;
    if (!is_known)
        ask_copy(erasure, path, id);
    return delete_if(is_erased, path, error);
}

/* ---- letters that have not left ---- */

void mail_erasure_add(struct mail_erasure *erasure, const char *id)
{
    g_queue_push_tail(&erasure->unsent, g_strdup(id));
}

static void take_listed(void *unsent, struct wf_bytes id, struct wf_bytes row)
{
    (void)row;
    g_queue_push_tail(unsent, g_strndup((const char *)id.data, id.length));
}

static void take_watched(void *unsent, struct wf_bytes id, int64_t since)
{
    (void)since;
    take_listed(unsent, id, id);
}

static int list_unsent(struct mail_erasure *erasure, wf_time now, struct wf_error *error)
{
    const struct courier *courier = erasure->courier;
    struct wf_store *store = wf_worker_store(courier->worker);
    unsigned instances = wf_config_instances(courier->config, WF_COURIER);
    unsigned partition = (unsigned)wf_config_number(courier->config, "instance");
    for (; partition < WF_PARTITIONS; partition += instances) {
        if (wf_store_hash(store, partition, "mails", take_listed, &erasure->unsent, error) ||
            wf_store_hash(store, partition, EFFECT_EXAMINEES_MAILS, take_listed, &erasure->unsent,
                          error) ||
            wf_store_zset(store, partition, "watch:desk-mails-failed", 0, SIZE_MAX, take_watched,
                          &erasure->unsent, error))
            return -1;
    }
    erasure->round_at = instances > 1 ? now + between_rounds : WF_NEVER;
    return 0;
}

static wf_time turn_unsent(struct mail_erasure *erasure, wf_time now)
{
    struct wf_error error = {0};
    GQueue *unsent = &erasure->unsent;
    if (now >= erasure->round_at) /* no record says whom the other side's words concern */
        last_refusals_forget(erasure->courier->refusals, now);
    if (now < erasure->unsent_at)
        return erasure->unsent_at;
    int result =
        !unsent->length && now >= erasure->round_at ? list_unsent(erasure, now, &error) : 0;
    for (int i = 0; !result && i < LETTERS_A_TURN && unsent->length; i++) {
        bool is_erased = false;
        result = withdraw_if_erased(erasure->courier, unsent->head->data, &is_erased, &error);
        if (!result)
            g_free(g_queue_pop_head(unsent));
    }
    if (!result)
        return unsent->length ? now : erasure->round_at;
    wf_log(WF_LOG_MAIL_KEPT, "cause=%s", error.text);
    return erasure->unsent_at = now + retry_after;
}

/* ---- emails that were kept ---- */

static GPtrArray *list_letters(const char *maildir)
{
    static const char *const folders[] = {"tmp", "new", "cur"};
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < G_N_ELEMENTS(folders); i++) {
        g_autofree char *folder = g_build_filename(maildir, folders[i], NULL);
        g_autoptr(GDir) files = g_dir_open(folder, 0, NULL);
        for (const char *name; files && (name = g_dir_read_name(files));)
            g_ptr_array_add(paths, g_build_filename(folder, name, NULL));
    }
    return paths;
}

static wf_time turn_kept(struct mail_erasure *erasure, wf_time now)
{
    if (erasure->asked_path || !(erasure->needs_new_scan || erasure->paths))
        return WF_NEVER;
    if (now < erasure->again_at)
        return erasure->again_at;
    if (erasure->needs_new_scan) {
        g_clear_pointer(&erasure->paths, g_ptr_array_unref);
        erasure->paths = list_letters(erasure->folder);
        erasure->needs_new_scan = false;
    }
    GPtrArray *paths = erasure->paths;
    if (!paths->len) {
        g_clear_pointer(&erasure->paths, g_ptr_array_unref);
        (void)unlink(erasure->mark);
        return WF_NEVER;
    }
    for (int i = 0;
         i < LETTERS_A_TURN && paths->len && !erasure->asked_path && now >= erasure->again_at;
         i++) {
        g_autofree char *path = g_ptr_array_steal_index(paths, paths->len - 1);
        struct wf_error error = {0};
        if (check_kept_email(erasure, path, &error))
            try_later(erasure, g_steal_pointer(&path), &error);
    }
    return now;
}

wf_time mail_erasure_turn(struct mail_erasure *erasure, wf_time now)
{
    wf_time unsent = turn_unsent(erasure, now), kept = turn_kept(erasure, now);
    wf_worker_still_working(erasure->courier->worker, MIN(unsent, kept) == now);
    return MIN(unsent, kept);
}

/* ---- the message: it is noted before its commit, and changes no state ---- */

int mail_erasure_note(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                      struct wf_buffer *kept, struct wf_error *error)
{
    struct mail_erasure *erasure = ((struct courier *)service)->erasure;
    (void)meta, (void)payload, (void)kept;
    erasure->round_at = 0;
    if (access(erasure->folder, F_OK))
        return 0;
    erasure->needs_new_scan = true;
    if (!g_file_set_contents_full(erasure->mark, "", 0, G_FILE_SET_CONTENTS_DURABLE, 0640, NULL))
        return wf_fail(error, WF_AGAIN, "cannot write %s", erasure->mark);
    return 0;
}

int mail_erasure_decode(void *service, const ProtobufCMessage *payload, void *event,
                        struct wf_error *error)
{
    (void)service, (void)payload, (void)event, (void)error;
    return 0;
}

static struct wf_verdict step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    (void)policy, (void)before, (void)event, (void)now, (void)after, (void)effects;
    return wf_ignored();
}

const struct wf_machine mail_erasure_machine = {
    .kind = "erasure",
    .discreet = true,
    .event_size = sizeof(struct wf_event_meta),
    .step = step,
};
