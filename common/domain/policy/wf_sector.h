/* wf_sector.h - the sectors in which applicants work, by the numbers of the protocol's Sector. */
#ifndef WF_SECTOR_H
#define WF_SECTOR_H

enum { WF_SECTORS = 10 }; /* with 0: not given */

struct wf_sector {
    const char *code;   /* in JSON: "SECTOR_HOME_VISITING" */
    const char *option; /* on a command line: "home-visiting" */
    const char *name;   /* for people: "Home visiting" */
};
/* An unknown number counts as 0. */
const struct wf_sector *wf_sector(int number);

#endif
