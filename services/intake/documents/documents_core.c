/* The pure rules for a shelf: the uploaded documents of one application, or of one person at an association.  The
 * state describes the documents, whose contents are files on disk.  A document is COMING during its upload, then
 * KEPT.  A REMOVED one can be restored for a while.  A GOING one has lost its key, and leaves the list when its file
 * is deleted.  documents_transitions.def picks the rule by the event and the state of the document that it names.
 *
 * Files never enter Redis or the bus: the page that takes or gives one reads and writes the disk itself
 * (wf_document_page.h).  Each download is first a line in the shelf's journal. */
#include "documents_core.h"

#include "wf_applicant.h"
#include "wf_grid.h"

const struct wf_reason documents_reasons[DOCUMENTS_REASON_COUNT] = {
    {"none", ""},
#define DOCUMENTS_REASON(symbol, code, text) {code, text},
#include "documents_reasons.def"
#undef DOCUMENTS_REASON
};

const char *document_state_name(int state)
{
    static const char *const names[DOCUMENT_STATE_COUNT] = {
#define DOCUMENT_STATE(symbol, name) name,
#include "documents_states.def"
#undef DOCUMENT_STATE
    };
    return names[state];
}

struct work {
    const struct documents_event *event;
    const struct document *sent, *known; /* the event's; the stored one with its ID, or NULL */
    wf_time now;
    const struct documents *before;
    struct documents *after;
    struct documents_effects *effects;
};
typedef struct wf_verdict rule_f(struct work *work);

const struct document *documents_find(const struct documents *documents, const char *id)
{
    for (int32_t i = 0; i < documents->count; i++) {
        if (strcmp(documents->list[i].id, id) == 0)
            return &documents->list[i];
    }
    return NULL;
}

/* Copies the state for an applied event.  Returns the named document, or a slot for a new one. */
static struct document *change(struct work *work)
{
    *work->after = *work->before;
    return work->after->list +
           (work->known ? work->known - work->before->list : work->before->count);
}

static struct wf_verdict move(struct work *work, enum document_state_id state, wf_time until)
{
    struct document *document = change(work);
    document->state = state;
    document->until = until;
    return wf_applied();
}

static struct wf_verdict complete_upload(struct work *work)
{
    work->effects->is_uploaded = true;
    return move(work, DOCUMENT_KEPT, 0);
}

/* Drops the document's name and key, and asks for its file to be deleted.  If the deletion is not reported within a
 * minute, rule_expire() asks again. */
static void let_go(struct work *work, struct document *document)
{
    document->state = DOCUMENT_GOING;
    document->until = work->now + WF_MINUTE;
    memset(document->label, 0, sizeof document->label);
    memset(document->key, 0, sizeof document->key);
    work->effects->deletes = true;
}

/* Whether one more document of `size` bytes fits.  Without `counts_removed`, the documents in use (COMING or KEPT)
 * are checked against the lower limits.  With it, all documents are checked against the higher ones. */
static bool has_room(const struct documents *documents, int64_t size, bool counts_removed)
{
    int32_t count = 1;
    for (int32_t i = 0; i < documents->count; i++) {
        const struct document *one = &documents->list[i];
        bool counts =
            counts_removed || one->state == DOCUMENT_COMING || one->state == DOCUMENT_KEPT;
        count += counts;
        size += counts ? one->size : 0;
    }
    return counts_removed ? count <= DOCUMENTS_MAX && size <= DOCUMENTS_BYTES_MAX
                          : count <= DOCUMENTS_IN_USE && size <= DOCUMENTS_BYTES_IN_USE;
}

/* Whether the event is about the stored document's current file.  An ID can be used again, and a slow sender may
 * still mean its earlier file. */
static bool is_same_file(const struct work *work)
{
    return strcmp(work->known->file, work->sent->file) == 0;
}

static struct wf_verdict rule_nothing(struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_later(struct work *work)
{
    (void)work;
    return wf_later(WF_SECOND);
}

static struct wf_verdict rule_refuse_unknown(struct work *work)
{
    (void)work;
    return wf_refused(DOCUMENTS_REASON_UNKNOWN);
}

static struct wf_verdict rule_refuse_removed(struct work *work)
{
    (void)work;
    return wf_refused(DOCUMENTS_REASON_REMOVED);
}

static struct wf_verdict rule_refuse_late(struct work *work)
{
    (void)work;
    return wf_refused(DOCUMENTS_REASON_LATE);
}

static struct wf_verdict rule_begin(struct work *work)
{
    if (!work->sent->key[0])
        return wf_refused(DOCUMENTS_REASON_ERASED);
    if (work->event->lacks_entry)
        return wf_refused(DOCUMENTS_REASON_ENTRY);
    if (!has_room(work->before, work->sent->size, false))
        return wf_refused(DOCUMENTS_REASON_FULL);
    if (!has_room(work->before, work->sent->size, true))
        return wf_refused(DOCUMENTS_REASON_CROWDED);
    struct document *document = change(work);
    *document = *work->sent;
    document->state = DOCUMENT_COMING;
    document->added_at = work->now;
    document->until = work->now + DOCUMENT_COMES_WITHIN;
    memcpy(document->added_by, work->event->meta.actor, sizeof document->added_by);
    work->after->count++;
    return wf_applied();
}

/* A repeated upload stores nothing.  An official transcript may have moved to another entry since.  A person may send
 * the same file for a later audit, so that repeat still counts as an upload. */
static struct wf_verdict rule_repeat(struct work *work)
{
    const struct document *known = work->known, *sent = work->sent;
    bool is_same = strcmp(known->label, sent->label) == 0 &&
                   (known->is_official ||
                    (known->kind == sent->kind && strcmp(known->entry, sent->entry) == 0));
    if (!is_same)
        return wf_refused(DOCUMENTS_REASON_CONFLICT);
    return known->state == DOCUMENT_KEPT && work->event->person[0] ? complete_upload(work)
                                                                   : wf_ignored();
}

static struct wf_verdict rule_keep(struct work *work)
{
    return is_same_file(work) ? complete_upload(work) : rule_refuse_late(work);
}

static struct wf_verdict rule_kept(struct work *work)
{
    return is_same_file(work) ? wf_ignored() : rule_refuse_late(work);
}

static struct wf_verdict rule_give_up(struct work *work)
{
    if (!is_same_file(work))
        return wf_ignored();
    let_go(work, change(work));
    return wf_applied();
}

static struct wf_verdict rule_remove(struct work *work)
{
    if (work->known->is_official && wf_is_applicant(work->event->meta.actor))
        return rule_refuse_unknown(work);
    return move(work, DOCUMENT_REMOVED, work->now + DOCUMENT_WAY_BACK);
}

static struct wf_verdict rule_restore(struct work *work)
{
    return has_room(work->before, work->known->size, false) ? move(work, DOCUMENT_KEPT, 0)
                                                            : wf_refused(DOCUMENTS_REASON_FULL);
}

static struct wf_verdict rule_note_read(struct work *work)
{
    struct document *document = change(work);
    document->reads += document->reads < INT32_MAX;
    return wf_applied();
}

static struct wf_verdict rule_mark(struct work *work)
{
    struct document *document = change(work);
    document->is_official = true;
    document->kind = work->sent->kind;
    memcpy(document->entry, work->sent->entry, sizeof document->entry);
    return wf_applied();
}

static struct wf_verdict rule_drop(struct work *work)
{
    if (!is_same_file(work))
        return wf_ignored();
    struct document *document = change(work), *last = &work->after->list[--work->after->count];
    memmove(document, document + 1, (size_t)(last - document) * sizeof *last);
    memset(last, 0, sizeof *last);
    return wf_applied();
}

static struct wf_verdict rule_expire(struct work *work)
{
    if (work->now < documents_next_deadline(NULL, work->before))
        return wf_ignored();
    *work->after = *work->before;
    for (int32_t i = 0; i < work->after->count; i++) {
        struct document *document = &work->after->list[i];
        if (document->state != DOCUMENT_KEPT && document->until <= work->now)
            let_go(work, document);
    }
    return wf_applied();
}

static struct wf_verdict rule_erase(struct work *work)
{
    if (!work->before->count)
        return wf_ignored();
    *work->after = *work->before;
    for (int32_t i = 0; i < work->after->count; i++)
        let_go(work, &work->after->list[i]);
    return wf_applied();
}

static rule_f *const transitions[DOCUMENTS_EVENT_COUNT][DOCUMENT_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(DOCUMENT_STATE_COUNT, rule_, __VA_ARGS__),
#include "documents_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict documents_step(const void *policy, const void *before, const void *event,
                                 wf_time now, void *after, void *effects)
{
    struct work work = {
        .event = event, .now = now, .before = before, .after = after, .effects = effects};
    (void)policy;
    work.sent = &work.event->document;
    work.known = documents_find(before, work.sent->id);
    /* To an applicant, a document that someone else added does not exist. */
    if (work.known && wf_is_applicant(work.event->meta.actor) &&
        !wf_is_applicant(work.known->added_by))
        return rule_refuse_unknown(&work);
    return transitions[work.event->kind][work.known ? work.known->state : DOCUMENT_NONE](&work);
}

wf_time documents_next_deadline(const void *policy, const void *state)
{
    const struct documents *documents = state;
    wf_time first = WF_NEVER;
    (void)policy;
    for (int32_t i = 0; i < documents->count; i++) {
        if (documents->list[i].state != DOCUMENT_KEPT && documents->list[i].until < first)
            first = documents->list[i].until;
    }
    return first;
}

bool documents_is_valid(const void *state, const char **broken)
{
    const struct documents *documents = state;
    bool is_valid = true;
    *broken = "each document has an ID of its own, a file, and a key until it goes";
    for (int32_t i = 0; i < documents->count; i++) {
        const struct document *one = &documents->list[i];
        is_valid &= one->id[0] && documents_find(documents, one->id) == one && one->file[0] &&
                    (one->state == DOCUMENT_GOING) == !one->key[0];
    }
    return is_valid;
}
