/* Appends to the file `erasures`, which lets a restore repeat what happened after its backup was made.  The writer of
 * the audit copy passes each journal line here, and the table `notes` picks those that erase someone or change a right
 * of access.  An erasure is written as <...> and a change as [...], so that an entry cut short by a full disk is not
 * read as another.  Each line starts with a checksum, and the first line gives the file's size, so damage shows.
 * See SPEC.md, "The list of erasures". */
#include "audit_erasure_list.h"

#include "wf_arena.h"
#include "wf_messages.h"

#include "endorse/v1/exam.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define ACCOUNT(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name
#define ORDER(name) ENDORSE__V1__READER_ORDER_KIND__READER_ORDER_##name

/* One journal line, and in `text` the entries that it adds to the list.  `id` is the ID of its aggregate. */
struct entries {
    const struct audit_line *location;
    const Endorse__V1__JournalLine *line;
    const char *id;
    struct wf_buffer text;
};

/* Adds an entry that sets `right` to `value`, unless the line was not applied or its key marks it as a repeat. */
static void add_change(struct entries *entries, const char *right, const char *value)
{
    const Endorse__V1__JournalLine *line = entries->line;
    if (line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED &&
        strncmp(line->key, AUDIT_REPEATED, strlen(AUDIT_REPEATED)) != 0)
        wf_buffer_format(&entries->text, "[%s %" PRIu64 "-%" PRIu64 " %s %s %s]\n",
                         entries->location->stream, entries->location->ms, entries->location->n,
                         line->aggregate, right, value);
}

static void note_person(struct entries *entries, const void *payload)
{
    const Endorse__V1__PersonKeyDestroyed *key = payload;
    wf_buffer_format(&entries->text, "<%s%s%s>\n", entries->id, key->association[0] ? "/" : "",
                     key->association);
}

/* An erased staff member who is invited again gets the same account ID. So the erasure is listed
 * with its time, which tells the old account from the new one. */
static void note_account(struct entries *entries, const void *payload)
{
    const Endorse__V1__AccountAct *act = payload;
    char role[WF_ID_MAX];
    (void)snprintf(role, sizeof role, "role:%s:%" PRIu32, act->association, act->role);
    if (act->kind == ACCOUNT(KEY_DESTROYED) && !entries->line->actor[0])
        wf_buffer_format(&entries->text, "<%s/%" PRId64 ">\n", entries->id, act->until_ms);
    else if (act->kind == ACCOUNT(GRANT) || act->kind == ACCOUNT(END))
        add_change(entries, role, act->kind == ACCOUNT(END) ? "ended" : "given");
}

static void add_credential(struct entries *entries, const char *right, struct wf_bytes bytes)
{
    char hex[2 * 40 + 1];
    if (bytes.length && 2 * bytes.length < sizeof hex)
        add_change(entries, right, sodium_bin2hex(hex, sizeof hex, bytes.data, bytes.length));
}

static void add_credentials(struct entries *entries, const char *key, ProtobufCBinaryData token)
{
    add_credential(entries, "key", wf_bytes_of(key));
    add_credential(entries, "token", (struct wf_bytes){token.data, token.len});
}

static void note_portal(struct entries *entries, const void *payload)
{
    const Endorse__V1__PortalPut *write_synced = payload;
    add_change(entries, "access", "given");
    add_credentials(entries, write_synced->curve_public_key, write_synced->token_sha256);
}

static void note_rotation(struct entries *entries, const void *payload)
{
    const Endorse__V1__PortalRotate *rotate = payload;
    add_credentials(entries, rotate->curve_public_key, rotate->token_sha256);
}

static void note_operator(struct entries *entries, const void *payload)
{
    (void)payload;
    add_change(entries, "access", "given");
}

static void note_revocation(struct entries *entries, const void *payload)
{
    (void)payload;
    add_change(entries, "access", "ended");
}

static void resume_reader(struct entries *entries)
{
    add_change(entries, "access", "given");
    add_change(entries, "enrollment", "given");
}

static void note_agreement(struct entries *entries, const Endorse__V1__ReaderAgreement *word)
{
    char right[WF_ID_MAX];
    if (!word)
        return;
    (void)snprintf(right, sizeof right, "papers:%s", word->association);
    add_change(entries, right, word->agrees ? "given" : "ended");
}

static void note_reader_order(struct entries *entries, const void *payload)
{
    const Endorse__V1__ReaderOrdered *order = payload;
    if (order->kind == ORDER(END))
        add_change(entries, "access", "ended");
    else if (order->kind == ORDER(RESUME))
        resume_reader(entries);
    else if (order->kind == ORDER(AGREEMENT))
        note_agreement(entries, order->agreement);
}

/* A portal cannot re-enroll a reader whom the chief reader has removed. So "enrollment" and
 * "access" are listed as separate rights. */
static void note_enrollment(struct entries *entries, const void *payload)
{
    const Endorse__V1__ReaderPut *write_synced = payload;
    bool sets_active = write_synced->change && write_synced->change->sets_active;
    note_agreement(entries, write_synced->change ? write_synced->change->agreement : NULL);
    if (sets_active && write_synced->change->active)
        resume_reader(entries);
    else if (sets_active || write_synced->enrolled)
        add_change(entries, "enrollment",
                   !sets_active && write_synced->enrolled->active ? "given" : "ended");
}

static const struct {
    enum wf_message message;
    void (*note)(struct entries *entries, const void *payload);
} notes[] = {
    {WF_MESSAGE_PERSON_KEY_DESTROYED, note_person}, {WF_MESSAGE_ACCOUNT_ACT, note_account},
    {WF_MESSAGE_PORTAL_PUT, note_portal},           {WF_MESSAGE_PORTAL_ROTATE, note_rotation},
    {WF_MESSAGE_PORTAL_REVOKE, note_revocation},    {WF_MESSAGE_OPERATOR_PUT, note_operator},
    {WF_MESSAGE_OPERATOR_REVOKE, note_revocation},  {WF_MESSAGE_READER_ORDERED, note_reader_order},
    {WF_MESSAGE_READER_PUT, note_enrollment},
};

/* A checksum is the first SUM_DIGITS hexadecimal digits of the SHA-256 of the line's text.
 * The first line is "<checksum> #list <size, 12 digits> <time, 13 digits>", which is HEAD_BYTES with its newline. */
enum { SUM_DIGITS = 16, HEAD_BYTES = 50 };

/* Appends "<checksum> <text>" and a newline. */
static void add_line(struct wf_buffer *out, const char *text, size_t length)
{
    unsigned char sum[crypto_hash_sha256_BYTES];
    char hex[SUM_DIGITS + 1];
    (void)crypto_hash_sha256(sum, (const unsigned char *)text, length);
    wf_buffer_format(out, "%s %.*s\n", sodium_bin2hex(hex, sizeof hex, sum, SUM_DIGITS / 2),
                     (int)length, text);
}

/* The size that the first line promises, or 0 if that line is damaged or missing. */
static off_t promised_size(const char *head)
{
    const char *text = head + SUM_DIGITS + 1;
    struct wf_buffer line = {0};
    add_line(&line, text, HEAD_BYTES - SUM_DIGITS - 2);
    bool is_proved = text[0] == '#' && strcmp(wf_buffer_string(&line), head) == 0;
    wf_buffer_fini(&line);
    return is_proved ? strtoll(text + strlen("#list "), NULL, 10) : 0;
}

static bool write_synced(int file, const char *text, off_t at)
{
    errno = ENOSPC; /* a short write does not set errno */
    return pwrite(file, text, strlen(text), at) == (ssize_t)strlen(text) && fdatasync(file) == 0;
}

static bool put_head(int file, off_t size, uint64_t ms)
{
    char text[HEAD_BYTES];
    struct wf_buffer line = {0};
    (void)snprintf(text, sizeof text, "#list %012lld %013" PRIu64, (long long)size, ms);
    add_line(&line, text, strlen(text));
    bool is_put = write_synced(file, wf_buffer_string(&line), 0);
    wf_buffer_fini(&line);
    return is_put;
}

/* Appends entries and updates the size in the first line. If the list was truncated, that size
 * stays too large, so the loss still shows. A list from an earlier release gets entries without
 * checksums until a start converts it. */
static bool add_entries(int file, const char *text, uint64_t ms)
{
    char head[HEAD_BYTES + 1] = "";
    struct wf_buffer lines = {0};
    off_t end = lseek(file, 0, SEEK_END);
    off_t promised = pread(file, head, HEAD_BYTES, 0) == HEAD_BYTES ? promised_size(head) : 0;
    bool lacks_checksums = (head[0] == '<' || head[0] == '[') && !strchr(head, '#');
    for (const char *at = text, *stop; (stop = strchr(at, '\n')); at = stop + 1)
        add_line(&lines, at, (size_t)(stop - at));
    bool is_added = write_synced(file, lacks_checksums ? text : wf_buffer_string(&lines), end);
    off_t size = (promised > end ? promised : end) + (off_t)lines.length;
    wf_buffer_fini(&lines);
    if (!is_added && ftruncate(file, end))
        return false;
    return is_added && (!promised || put_head(file, size, ms));
}

/* A new list is written under another name first, so it never exists without its size line. */
static int open_list(int folder, uint64_t ms)
{
    int file = openat(folder, "erasures", O_RDWR | O_CLOEXEC);
    if (file >= 0 || errno != ENOENT)
        return file;
    file = openat(folder, ".erasures.new", O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (file < 0 || (put_head(file, HEAD_BYTES, ms) &&
                     renameat(folder, ".erasures.new", folder, "erasures") == 0))
        return file;
    (void)close(file);
    return -1;
}

static int append(int folder, const char *text, uint64_t ms, struct wf_error *error)
{
    int file = open_list(folder, ms);
    bool is_noted = file >= 0 && flock(file, LOCK_EX) == 0 && add_entries(file, text, ms);
    int result = is_noted ? 0
                          : wf_fail(error, WF_AGAIN, "cannot write the list of erasures: %s",
                                    strerror(errno));
    if (file >= 0)
        (void)close(file);
    return result;
}

int audit_list_note(int folder, const struct audit_line *location,
                    const Endorse__V1__JournalLine *line, struct wf_error *error)
{
    const char *slash = strchr(line->aggregate, '/');
    struct entries entries = {.location = location, .line = line, .id = slash ? slash + 1 : NULL};
    for (size_t i = 0; entries.id && i < sizeof notes / sizeof notes[0]; i++) {
        const struct wf_message_row *row = wf_message_row(notes[i].message);
        struct wf_arena arena;
        if (strcmp(line->type, row->type) != 0)
            continue;
        wf_arena_init(&arena, 128 * WF_KIB);
        const void *payload = wf_unpack(
            row->descriptor, (struct wf_bytes){line->payload.data, line->payload.len}, &arena);
        if (payload)
            notes[i].note(&entries, payload);
        wf_arena_fini(&arena);
    }
    int result = entries.text.length
                     ? append(folder, wf_buffer_string(&entries.text), location->ms, error)
                     : 0;
    wf_buffer_fini(&entries.text);
    return result;
}
