/* wf_name_found.h - the search of wf_names_find(), for a list that has no index. */
#ifndef WF_NAME_FOUND_H
#define WF_NAME_FOUND_H

/* Whether the name matches or is near.  It is for someone who looks a person up, and never decides who is who. */
bool wf_name_is_found(const char *search, const char *name);

#endif
