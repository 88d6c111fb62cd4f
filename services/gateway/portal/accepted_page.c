/* Builds one page of GET /v1/events, the list of a portal's accepted events.  In each partition, intake keeps a
 * sorted set "held:<portal>" whose members are "<subject> <event ID>" and whose scores are the times of acceptance.
 * The partitions are read in turn, and the page keeps the earliest `limit` rows after the cursor.  A cursor is the
 * last row's time, partition, and member, in base64. */
#include "accepted_page.h"

#include "api.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { READ_MAX = 1000000 };

void accepted_page_begin(struct accepted_page *page, int64_t since_ms, size_t limit)
{
    *page = (struct accepted_page){.limit = limit, .after = {.accepted_ms = since_ms}};
}

int accepted_order(const struct accepted_row *left, const struct accepted_row *right)
{
    if (left->accepted_ms != right->accepted_ms)
        return left->accepted_ms < right->accepted_ms ? -1 : 1;
    if (left->partition != right->partition)
        return left->partition < right->partition ? -1 : 1;
    return strcmp(left->member, right->member);
}

bool accepted_page_wants(const struct accepted_page *page, const struct accepted_row *row)
{
    size_t subject = page->subject ? strlen(page->subject) : 0;
    if (accepted_order(row, &page->after) <= 0)
        return false;
    return !page->subject ||
           (strncmp(row->member, page->subject, subject) == 0 && row->member[subject] == ' ');
}

void accepted_page_offer(struct accepted_page *page, const struct accepted_row *row)
{
    size_t index = page->count;
    while (index > 0 && accepted_order(row, &page->rows[index - 1]) < 0)
        index--;
    if (index >= page->limit || (index > 0 && accepted_order(row, &page->rows[index - 1]) == 0))
        return;
    if (page->count == page->capacity && page->count < page->limit) {
        page->capacity = page->capacity ? page->capacity * 2 : 64;
        page->rows = realloc(page->rows, page->capacity * sizeof *page->rows);
        WF_ASSERT(page->rows);
    }
    if (page->count < page->limit)
        page->count++;
    memmove(&page->rows[index + 1], &page->rows[index],
            (page->count - 1 - index) * sizeof *page->rows);
    page->rows[index] = *row;
}

void accepted_cursor_write(const struct accepted_row *row, char cursor[static ACCEPTED_CURSOR_MAX])
{
    char text[ACCEPTED_MEMBER_MAX + 48];
    (void)snprintf(text, sizeof text, "%lld %u %s", (long long)row->accepted_ms, row->partition,
                   row->member);
    (void)sodium_bin2base64(cursor, ACCEPTED_CURSOR_MAX, (unsigned char *)text, strlen(text),
                            sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

bool accepted_cursor_read(const char *cursor, struct accepted_row *row)
{
    char text[ACCEPTED_MEMBER_MAX + 48];
    size_t length = 0;
    long long ms;
    unsigned partition;
    int used = 0;
    if (sodium_base642bin((unsigned char *)text, sizeof text - 1, cursor, strlen(cursor), NULL,
                          &length, NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING) != 0)
        return false;
    text[length] = '\0';
    if (sscanf(text, "%18lld %3u %n", &ms, &partition, &used) != 2 || used == 0 ||
        partition >= WF_PARTITIONS || strlen(text + used) > ACCEPTED_MEMBER_MAX)
        return false;
    row->accepted_ms = ms;
    row->partition = partition;
    memcpy(row->member, text + used, strlen(text + used) + 1);
    return true;
}

struct reading {
    struct accepted_page *page;
    unsigned partition;
    size_t seen, wanted;
};

static void take_row(void *context, struct wf_bytes member, int64_t score)
{
    struct reading *reading = context;
    struct accepted_row row = {.accepted_ms = score, .partition = reading->partition};
    reading->seen++;
    if (member.length > ACCEPTED_MEMBER_MAX)
        return;
    memcpy(row.member, member.data, member.length);
    row.member[member.length] = '\0';
    if (!accepted_page_wants(reading->page, &row))
        return;
    reading->wanted++;
    accepted_page_offer(reading->page, &row);
}

/* Rows of other subjects, and rows already shown at the cursor's millisecond, are skipped.  If that
 * leaves the page short, the read is repeated with a higher limit. */
static int read_partition(struct accepted_page *page, struct wf_store *intake, const char *name,
                          unsigned partition, struct wf_error *error)
{
    for (size_t limit = page->limit + 1;; limit *= 4) {
        struct reading reading = {.page = page, .partition = partition};
        if (wf_store_zset(intake, partition, name, page->after.accepted_ms, limit, take_row,
                          &reading, error) != 0)
            return -1;
        if (reading.seen < limit || reading.wanted >= page->limit || limit > READ_MAX)
            return 0;
    }
}

int accepted_page_read(struct accepted_page *page, struct wf_store *intake, const char *portal,
                       struct wf_error *error)
{
    char name[WF_ID_MAX + 8];
    const char *slash = page->subject ? strchr(page->subject, '/') : NULL;
    (void)snprintf(name, sizeof name, "held:%s", portal);
    if (slash)
        return read_partition(page, intake, name, wf_partition(slash + 1), error);
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        if (read_partition(page, intake, name, partition, error) != 0)
            return -1;
    }
    return 0;
}

json_t *accepted_page_json(const struct accepted_page *page, const char *source)
{
    char cursor[ACCEPTED_CURSOR_MAX] = "", accepted[WF_TIME_TEXT];
    json_t *object = json_object();
    json_t *events = json_array();
    for (size_t i = 0; i < page->count; i++) {
        const char *space = strchr(page->rows[i].member, ' ');
        json_t *event = json_object();
        wf_time_format(page->rows[i].accepted_ms, accepted);
        wf_put_text(event, "id", space ? space + 1 : page->rows[i].member);
        wf_put(
            event, "subject",
            json_stringn(page->rows[i].member, space ? (size_t)(space - page->rows[i].member) : 0));
        wf_put_text(event, "acceptedAt", accepted);
        wf_append(events, event);
    }
    if (page->count == page->limit)
        accepted_cursor_write(&page->rows[page->count - 1], cursor);
    wf_put_optional(object, "source", source);
    wf_put(object, "events", events);
    wf_put_text(object, "cursor", cursor);
    api_put_next(object, cursor);
    return object;
}

void accepted_page_fini(struct accepted_page *page)
{
    free(page->rows);
    *page = (struct accepted_page){0};
}
