/* Reads aggregates that are stored in format 1, in which each field is one line of words.  A struct record_words names
 * a field and lists, in order, the member that each of its words fills.  record_read_words finds that row for every
 * stored field, and converts each word by its member's type.  record_words.h describes the words. */
#include "record_words.h"

#include "record_inner.h"

#include "wf_time.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_MAX_BYTES = 2048, MEMBER_NUMBER_MASK = 0xffff };

/* ---- one word ---- */

static bool get_digits(const char *word, int base, uint64_t *value)
{
    static const char digits[] = "0123456789abcdef";
    if (!*word || strspn(word, digits) != strlen(word) || strlen(word) > 20)
        return false;
    char *end = NULL;
    errno = 0;
    *value = strtoull(word, &end, base);
    return !*end && errno == 0;
}

/* A value too large for a signed number is stored as unsigned. */
static bool get_number(const char *word, bool is_hex, int64_t *value)
{
    uint64_t size = 0;
    bool is_negative = *word == '-';
    if (!get_digits(word + is_negative, is_hex ? 16 : 10, &size))
        return false;
    *value = (int64_t)(is_negative ? 0 - size : size);
    return !is_negative || *value <= 0;
}

static bool take_number(const struct record_member *member, uint8_t *at, const char *word,
                        bool is_hex)
{
    int64_t value = 0;
    wf_date date = 0;
    bool is_narrow = member->type == RECORD_INT || member->type == RECORD_DATE;
    if (is_narrow && wf_date_parse(word, &date))
        return record_put_integer(member, at, date);
    if (!get_number(word, is_hex, &value))
        return false;
    if (member->type == RECORD_DATE && value == 0)
        value = WF_NO_DATE;
    if (member->type == RECORD_INT && value > INT32_MAX && value <= UINT32_MAX)
        value = (int32_t)(uint32_t)value;
    return record_put_integer(member, at, value);
}

static bool take_digest(const struct record_member *member, uint8_t *at, const char *word)
{
    if (strlen(word) != 2 * member->size)
        return false;
    for (size_t i = 0; i < member->size; i++) {
        uint64_t byte = 0;
        if (!get_digits((char[]){word[2 * i], word[2 * i + 1], '\0'}, 16, &byte))
            return false;
        at[i] = (uint8_t)byte;
    }
    return true;
}

static bool take_word(const struct record_member *member, uint8_t *at, const char *word,
                      bool is_hex)
{
    struct wf_bytes run = wf_bytes_of(word);
    int64_t value = 0;
    int32_t index = 0;
    switch (member->type) {
    case RECORD_TEXT:
        return run.length && (strcmp(word, "-") == 0 || record_put_run(member, at, run));
    case RECORD_BYTES:
        return take_digest(member, at, word);
    case RECORD_NAMED:
        if (record_put_run(member, at, run))
            return true;
        index = get_number(word, false, &value) && value < member->names ? (int32_t)value : -1;
        memcpy(at, &index, sizeof index);
        return index >= 0;
    case RECORD_INT:
    case RECORD_LONG:
    case RECORD_BYTE:
    case RECORD_BOOL:
    case RECORD_DATE:
        break;
    }
    return take_number(member, at, word, is_hex);
}

/* ---- one line ---- */

struct line {
    char text[LINE_MAX_BYTES];
    char *next; /* NULL: no word is left */
};

static bool begin_line(struct line *line, struct wf_bytes value)
{
    if (!value.length || value.length >= sizeof line->text ||
        memchr(value.data, '\0', value.length))
        return false;
    memcpy(line->text, value.data, value.length);
    line->text[value.length] = '\0';
    line->next = line->text;
    return true;
}

static const char *next_word(struct line *line)
{
    char *word = line->next;
    if (word) {
        line->next = strchr(word, ' ');
        if (line->next)
            *line->next++ = '\0';
    }
    return word;
}

/* Unpacks one number, lowest bit first, into the adjacent RECORD_BIT members that start at *word_index.  It leaves
 * *word_index at the last of them, and fails if bits are left over. */
static bool take_bits(const struct record_words *row, struct record_table table, size_t *word_index,
                      const char *word, uint8_t *object)
{
    uint64_t bits = 0;
    if (!get_digits(word, 10, &bits))
        return false;
    for (;; bits >>= 1, ++*word_index) {
        const struct record_member *member =
            record_find(table, row->words[*word_index] & MEMBER_NUMBER_MASK);
        WF_ASSERT(member);
        if (!record_put_integer(member, object + member->offset, (int64_t)(bits & 1)))
            return false;
        if (*word_index + 1 == row->word_count || !(row->words[*word_index + 1] & RECORD_BIT))
            return bits <= 1;
    }
}

static bool read_line(const struct record_words *row, struct wf_bytes value, const char *key,
                      uint8_t *object)
{
    struct record_table table = {row->members, row->member_count};
    struct line line;
    if (!begin_line(&line, value))
        return false;
    for (size_t i = 0; i < row->word_count; i++) {
        uint32_t how = row->words[i];
        const char *word = how & RECORD_KEY ? key : next_word(&line);
        if (!word)
            return (how & RECORD_MAYBE) != 0;
        if (how == RECORD_FORMAT) {
            if (strcmp(word, "1") != 0)
                return false;
            continue;
        }
        if (how & RECORD_BIT) {
            if (!take_bits(row, table, &i, word, object))
                return false;
            continue;
        }
        const struct record_member *member = record_find(table, how & MEMBER_NUMBER_MASK);
        WF_ASSERT(member);
        if (!take_word(member, object + member->offset, word, (how & RECORD_HEX) != 0))
            return false;
    }
    return !line.next;
}

/* ---- fields ---- */

bool record_is_words(const struct wf_fields *fields, const char *name)
{
    const struct wf_field *field = wf_fields_find(fields, name);
    return field && field->value.length && field->value.data[0] == '1';
}

static bool has_key(const struct record_words *row)
{
    for (size_t i = 0; i < row->word_count; i++)
        if (row->words[i] & RECORD_KEY)
            return true;
    return false;
}

static bool matches_field(const struct record_words *row, const char *name)
{
    size_t length = strlen(row->name);
    if (!row->list)
        return strcmp(row->name, name) == 0;
    if (strncmp(row->name, name, length) != 0 || !name[length])
        return false;
    return has_key(row) || strspn(name + length, "0123456789") == strlen(name + length);
}

/* Returns the target of the words: the state, or a new item of the list. */
static uint8_t *target_of(const struct record_words *row, uint8_t *state)
{
    const struct record_collection *list = row->list;
    int32_t count = 0;
    if (!list)
        return state;
    memcpy(&count, state + list->count_offset, sizeof count);
    if (count >= list->max)
        return NULL;
    uint8_t *item = state + list->offset + (size_t)count * list->size;
    record_defaults((struct record_table){row->members, row->member_count}, item);
    count++;
    memcpy(state + list->count_offset, &count, sizeof count);
    return item;
}

static bool read_field(const struct record_words *rows, size_t count, const char *name,
                       struct wf_bytes value, uint8_t *state)
{
    for (size_t i = 0; i < count; i++) {
        if (!matches_field(&rows[i], name))
            continue;
        uint8_t *object = target_of(&rows[i], state);
        return object && read_line(&rows[i], value, name + strlen(rows[i].name), object);
    }
    return false;
}

int record_read_words(const struct record_words *rows, size_t count, const struct wf_fields *fields,
                      void *state, struct wf_error *error)
{
    char name[WF_ID_MAX + 8];
    for (size_t i = 0; i < count; i++)
        if (!rows[i].list)
            record_defaults((struct record_table){rows[i].members, rows[i].member_count}, state);
    for (size_t i = 0; i < fields->count; i++) {
        const struct wf_field *field = &fields->rows[i];
        size_t length = field->name.length < sizeof name ? field->name.length : sizeof name - 1;
        memcpy(name, field->name.data, length);
        name[length] = '\0';
        if (name[0] != '_' && !read_field(rows, count, name, field->value, state))
            return wf_fail(error, WF_BROKEN, "stored field %s of format 1 cannot be read", name);
    }
    return 0;
}
