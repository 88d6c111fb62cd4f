/* wf_ethics.h - the codes of ethics that applicants sign: deploy/ethics/<association>.txt, else
 * network.txt.  The Endorsement Agreement has the same form, and ends in .agreement.  A file is
 *
 *   Version: 2026-01
 *   Title: Code of Ethics
 *   Earlier: 2024 2025-06
 *
 *   # A heading
 *
 *   Paragraphs in UTF-8, with an empty line between two.
 *
 *   1. An item, after "-" or the author's own number or letter
 *     a) Two more spaces begin a list within it.
 *
 * The version is what an `ethics.signed` event names.  A new version is a new text in the file, and the
 * version before it joins the earlier ones (the line may be missing): what was signed then still counts.
 * The network's versions count for everyone. */
#ifndef WF_ETHICS_H
#define WF_ETHICS_H

#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_material.h"

enum {
    WF_ETHICS_TEXT = 32 * 1024,
    WF_ETHICS_VERSION = 32,
    WF_ETHICS_TITLE = 100,
    WF_ETHICS_EARLIER = 400
};

struct wf_ethics {
    const struct wf_material *material; /* whose it is, and since when */
    char version[WF_ETHICS_VERSION + 1];
    char title[WF_ETHICS_TITLE + 1];
    char earlier[WF_ETHICS_EARLIER + 1]; /* versions, a space between two */
    char text[WF_ETHICS_TEXT + 1];       /* what follows the head lines; ends with a newline */
};

/* Fills the material from its sources, for wf_materials.h.  WF_CONFIG names file, line, and reason. */
int wf_ethics_parse(struct wf_material *material, const struct wf_materials *others,
                    struct wf_error *error) WF_MUST_CHECK;
/* Appends the versions that count at an association, a space between two, the newest own one first. */
void wf_ethics_format_versions(const struct wf_materials *book, const char *association,
                               struct wf_buffer *out);

/* ---- pure, for the cores ---- */

/* The code that is signed now; NULL only if the book has none. */
const struct wf_ethics *wf_ethics_of(const struct wf_materials *book, const char *association,
                                     wf_time now);
/* The text that a signature at the association names.  NULL if the book lacks it, or cannot tell which it is. */
const struct wf_material *wf_ethics_signed(const struct wf_materials *book,
                                           enum wf_material_kind kind, const char *association,
                                           const char *version);
/* True if the association or the network ever had this version.  If the book has no code, any version counts. */
bool wf_ethics_was_in_force(const struct wf_materials *book, const char *association,
                            const char *version);

#endif
