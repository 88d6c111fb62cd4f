/* wf_journal.h - journal lines and their hash chain. See proto/SPEC.md, "The journal line". */
#ifndef WF_JOURNAL_H
#define WF_JOURNAL_H

#include "wf_arena.h"
#include "wf_pool.h"

#include "endorse/v1/journal.pb-c.h"

enum { WF_CHAIN_SIZE = 32, WF_BUILD_MAX = 12 };
#define WF_CHECKPOINT_TYPE "endorse.checkpoint"

/* Packs the line with its chain hash; `head` is the hash of the line before and becomes this one's.
 * line->previous and line->chain are filled here. */
struct wf_bytes wf_journal_encode(struct wf_pool *pool, Endorse__V1__JournalLine *line,
                                  uint8_t head[static WF_CHAIN_SIZE]);
/* NULL if the bytes are no line. */
Endorse__V1__JournalLine *wf_journal_decode(struct wf_bytes bytes, struct wf_arena *arena);
/* True if the line's hash is right and it follows `head`, which then becomes this line's hash. */
bool wf_journal_follows(struct wf_bytes bytes, const Endorse__V1__JournalLine *line,
                        uint8_t head[static WF_CHAIN_SIZE]);

/* ---- a look at a packed line ----
 * A scan of a journal wants few of its lines, so these answer without unpacking. */

/* The line's aggregate, "<kind>/<id>", within `line`.  Its `data` is NULL if the bytes do not begin as a line does. */
struct wf_bytes wf_journal_aggregate(struct wf_bytes line);
bool wf_journal_is_of(struct wf_bytes line, const char *aggregate);
/* Whether the aggregate begins with `prefix`.  The line may be cut off or have a damaged tag, so that an auditor's
 * replay still reports it. */
bool wf_journal_may_be_of(struct wf_bytes line, const char *prefix);
/* False only if no field of the line has the text. */
bool wf_journal_may_mention(struct wf_bytes line, const char *text);

#endif
