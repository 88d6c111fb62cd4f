/* wf_ethics.h - the codes of ethics that applicants sign: deploy/ethics/<association>.txt, else
 * network.txt.  A file is
 *
 *   Version: 2026-01
 *   Title: Code of Ethics
 *   Earlier: 2024 2025-06
 *
 *   paragraphs in UTF-8, an empty line between two
 *
 * The version is what an `ethics.signed` event names.  A new version is a new text in the file, and the
 * version before it joins the earlier ones (the line may be missing): what was signed then still counts.
 * The network's versions count for everyone. */
#ifndef WF_ETHICS_H
#define WF_ETHICS_H

#include "wf_bytes.h"
#include "wf_error.h"

#include <stdbool.h>
#include <string.h>

enum {
    WF_ETHICS_MAX = 64,
    WF_ETHICS_TEXT = 8 * 1024,
    WF_ETHICS_VERSION = 32,
    WF_ETHICS_TITLE = 100,
    WF_ETHICS_EARLIER = 400
};

struct wf_ethics {
    char association[32]; /* "network" for all others */
    char version[WF_ETHICS_VERSION + 1];
    char title[WF_ETHICS_TITLE + 1];
    char earlier[WF_ETHICS_EARLIER + 1]; /* versions, a space between two */
    char text[WF_ETHICS_TEXT + 1];       /* what follows the head lines; ends with a newline */
};
struct wf_ethics_book {
    int count;
    struct wf_ethics codes[WF_ETHICS_MAX];
};

/* Reads every *.txt in the folder, which must include network.txt.  WF_CONFIG names the file, the
 * line, and what to fix. */
int wf_ethics_read(const char *folder, struct wf_ethics_book *book,
                   struct wf_error *error) WF_MUST_CHECK;
/* The association's own, else the network's; never NULL for a book that was read. */
const struct wf_ethics *wf_ethics_of(const struct wf_ethics_book *book, const char *association);

/* Appends the versions that count at an association, a space between two, the one in force first.  Without a
 * book, nothing. */
void wf_ethics_say_versions(const struct wf_ethics_book *book, const char *association,
                            struct wf_buffer *out);

/* ---- pure, for the cores ---- */

static inline bool wf_ethics_lists(const struct wf_ethics *code, const char *version)
{
    size_t length = strlen(version);
    const char *at = code->earlier;
    while (*at && (strcspn(at, " ") != length || strncmp(at, version, length) != 0)) {
        at += strcspn(at, " ");
        at += strspn(at, " ");
    }
    return *at || strcmp(code->version, version) == 0;
}

/* True if the association or the network ever had this version.  Without a book, any version counts. */
static inline bool wf_ethics_was_in_force(const struct wf_ethics_book *book,
                                          const char *association, const char *version)
{
    bool was = !book;
    for (int i = 0; book && i < book->count; i++) {
        const struct wf_ethics *code = &book->codes[i];
        was |= (strcmp(code->association, association) == 0 ||
                strcmp(code->association, "network") == 0) &&
               wf_ethics_lists(code, version);
    }
    return was;
}

#endif
