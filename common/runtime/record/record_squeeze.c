/* Records repeat their shape, but random IDs and numbers break up the repeats.  So those move to columns of their own,
 * which saves about a third.  A byte of the shape below 0x80 stands for itself.  Any other is 1CCNNNNN in bits, and stands
 * for the next N bytes of column C.  Stored are the sizes of the columns, and then all of them as one zlib stream. */
#define ZLIB_CONST
#include "record_squeeze.h"

#include <string.h>
#include <zlib.h>

enum column { HEX, NUMBER_STARTS, NUMBER_ENDS, LONG_TAGS, SHAPE, COLUMNS };
enum { RUN_BITS = 5, RUN_MAX = 31, HEX_MIN = 8, SIZES = COLUMNS * RECORD_SIZE_BYTES };

void record_put_size(struct wf_buffer *bytes, size_t size)
{
    const uint8_t digits[] = {(uint8_t)(size >> 16), (uint8_t)(size >> 8), (uint8_t)size};
    WF_ASSERT(size >> 8 * RECORD_SIZE_BYTES == 0);
    wf_buffer_append(bytes, digits, sizeof digits);
}

size_t record_size_at(const uint8_t *bytes)
{
    return (size_t)bytes[0] << 16 | (size_t)bytes[1] << 8 | bytes[2];
}

static bool is_high(uint8_t byte)
{
    return byte >= 0x80;
}

static bool is_hex(uint8_t byte)
{
    return (byte >= '0' && byte <= '9') || (byte >= 'a' && byte <= 'f');
}

static size_t run_of(bool (*is)(uint8_t), struct wf_bytes rest)
{
    size_t run = 0;
    while (run < rest.length && run < RUN_MAX && is(rest.data[run]))
        run++;
    return run;
}

static void move(struct wf_buffer *columns, enum column to, size_t run, struct wf_bytes *rest)
{
    if (to != SHAPE)
        wf_buffer_append(&columns[SHAPE], &(uint8_t){(uint8_t)(0x80 | to << RUN_BITS | run)}, 1);
    wf_buffer_append(&columns[to], rest->data, run);
    *rest = (struct wf_bytes){rest->data + run, rest->length - run};
}

/* Moves the next bytes to the column that they seem to belong to.  A wrong guess only compresses less well.
 *   a high byte and then 1   LONG_TAGS, as the start of a two-byte protobuf tag
 *   other high bytes         NUMBER_STARTS, as a varint, whose last byte goes to NUMBER_ENDS
 *   HEX_MIN hex digits       HEX, as an ID
 *   anything else            SHAPE */
static void move_next(struct wf_buffer *columns, struct wf_bytes *rest)
{
    size_t high = run_of(is_high, *rest), hex = run_of(is_hex, *rest);
    if (high == 1 && rest->length > 1 && rest->data[1] == 1) {
        move(columns, LONG_TAGS, 1, rest);
    } else if (high > 0) {
        move(columns, NUMBER_STARTS, high, rest);
        move(columns, NUMBER_ENDS, rest->length > 0, rest);
    } else if (hex >= HEX_MIN) {
        move(columns, HEX, hex, rest);
    } else {
        move(columns, SHAPE, 1, rest);
    }
}

void record_squeeze(struct wf_bytes plain, struct wf_buffer *squeezed)
{
    struct wf_buffer columns[COLUMNS] = {0};
    z_stream stream = {0};
    uint8_t piece[4096];
    int status = deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, MAX_WBITS, 8, Z_FILTERED);
    WF_ASSERT(status == Z_OK);
    while (plain.length > 0)
        move_next(columns, &plain);
    for (size_t c = 0; c < COLUMNS; c++)
        record_put_size(squeezed, columns[c].length);
    for (size_t c = 0; c < COLUMNS; c++) {
        stream.next_in = columns[c].data;
        stream.avail_in = (uInt)columns[c].length;
        do { /* One zlib block per column gives each its own Huffman code. */
            stream.next_out = piece;
            stream.avail_out = sizeof piece;
            status = deflate(&stream, c == SHAPE ? Z_FINISH : Z_BLOCK);
            wf_buffer_append(squeezed, piece, sizeof piece - stream.avail_out);
        } while (stream.avail_out == 0);
        wf_buffer_fini(&columns[c]);
    }
    WF_ASSERT(status == Z_STREAM_END);
    (void)deflateEnd(&stream);
}

/* Rebuilds the plain bytes by following the shape.  Column c is from starts[c] to starts[c + 1] in `all`.  Returns
 * false unless each column is used up exactly. */
static bool join(const uint8_t *all, const size_t *starts, struct wf_buffer *plain)
{
    size_t next[SHAPE];
    memcpy(next, starts, sizeof next);
    for (size_t at = starts[SHAPE]; at < starts[COLUMNS]; at++) {
        size_t c = all[at] >> RUN_BITS & 3, run = all[at] & RUN_MAX;
        if (!is_high(all[at])) {
            wf_buffer_append(plain, all + at, 1);
            continue;
        }
        if (next[c] + run > starts[c + 1])
            return false;
        wf_buffer_append(plain, all + next[c], run);
        next[c] += run;
    }
    return memcmp(next, starts + 1, sizeof next) == 0;
}

bool record_unsqueeze(struct wf_bytes squeezed, struct wf_buffer *plain)
{
    size_t starts[COLUMNS + 1] = {0};
    struct wf_buffer all = {0};
    if (squeezed.length < SIZES)
        return false;
    for (size_t c = 0; c < COLUMNS; c++)
        starts[c + 1] = starts[c] + record_size_at(squeezed.data + c * RECORD_SIZE_BYTES);
    uLongf size = starts[COLUMNS];
    wf_buffer_reserve(&all, size + 1);
    bool is_whole =
        uncompress(all.data, &size, squeezed.data + SIZES, squeezed.length - SIZES) == Z_OK &&
        size == starts[COLUMNS] && join(all.data, starts, plain);
    wf_buffer_fini(&all);
    return is_whole;
}
