/* wf_branding_data.h - a branding as plain data, for pure code.  wf_branding.h reads one. */
#ifndef WF_BRANDING_DATA_H
#define WF_BRANDING_DATA_H

#include "wf_color.h"
#include "wf_policy.h"

enum { WF_BRANDING_LOGO_MAX = 100 * 1000, WF_BRANDING_TAG = 17, WF_BRANDING_WORDING_MAX = 8000 };

/* Whether the public sees the inactive registry.  Stored. */
enum wf_inactive_list {
    WF_INACTIVE_LIST_UNDECIDED,
    WF_INACTIVE_LIST_SHOWN,
    WF_INACTIVE_LIST_HIDDEN
};

/* How to pay, in the association's own words.  Each may be "". */
struct wf_paying {
    char text[501], link[301];
    char join_link[301]; /* where people become members */
};

struct wf_branding {
    char name[96];
    struct wf_contact contact;
    struct wf_paying paying; /* kept by the machine of the fees */
    char reply_to[255];      /* the contact's email unless another is set; "" if there is neither */
    char language[3];        /* "en" or "es", for people who chose none; "": their browser's */
    /* "#17605a", or both "" for the product's own.  `color` is readable as text on a light page and under
     * white text; `dark_color` is its tint for a dark page, under dark text. */
    char color[WF_COLOR], dark_color[WF_COLOR];
    char logo[WF_BRANDING_TAG]; /* hexadecimal digits that change with the picture; "": no logo */
    enum wf_inactive_list
        inactive_list;  /* as read, never SHOWN without the policy's `shows_inactive` */
    bool has_own_pages; /* applicants can apply and sign in at /my/<association> */
    uint32_t version;   /* counts the workspace's changes */
};

#endif
