/* application_undo_window.h - the letters about a change to the applicant's standing.  They wait, since staff may undo
 * that change. */
#ifndef APPLICATION_UNDO_WINDOW_H
#define APPLICATION_UNDO_WINDOW_H

#include "application_rules.h"

/* Sends the letter about the bar once it has waited.  True if it was due. */
bool application_mail_about_bar(struct application_work *work);
/* Sets or clears the time of the letter that the endorsement to be transferred has ended. */
void application_watch_transfer(struct application_work *work);

#endif
