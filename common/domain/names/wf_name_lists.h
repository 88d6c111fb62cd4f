/* wf_name_lists.h - the words that stand in a name without naming anyone, in lower case and each followed by a space.
 * A reader joins the lists that it needs, and adds the words that only it can afford to mistake: "Md" and "Di" are
 * names too.  Conflict tokens and checks of identity rest on these lists, so a new word changes who is who. */
#ifndef WF_NAME_LISTS_H
#define WF_NAME_LISTS_H

#define WF_NAME_TITLES "dr mr mrs ms mx "
#define WF_NAME_GENERATIONS "jr sr ii iii iv "
#define WF_NAME_PARTICLES "al da de del der dos el la las los van von "
#define WF_NAME_CREDENTIALS "edd lcsw licsw lmft lmsw lpc msw phd psyd rn "
/* The network's own letters, which people add without a comma too. */
#define WF_NAME_ENDORSEMENTS                                                                       \
    "imh ecmh imhe ecmhe iecmhe fimhe imhs imhm imhmc imhmp imhmrf ifrs ecfa ecfs ecfrs ecmhs "    \
    "ecmhm ecmhmc ecmhmp ecmhmrf "

bool wf_name_is_listed(const char *word, const char *list);

#endif
