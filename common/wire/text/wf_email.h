/* wf_email.h - the one way to read, check, and compare email addresses.
 *
 * Earlier releases stored addresses with invisible marks, and derived IDs and links from them.  So a stored address is
 * never rewritten: it is compared with wf_email_is_same(), and a letter goes to what wf_email_read() makes of it. */
#ifndef WF_EMAIL_H
#define WF_EMAIL_H

/* A new text without the invisible marks that are pasted along, such as a zero-width space.  Release it with g_free(). */
char *wf_email_read(const char *typed);
/* The same in lower case, as a key for tables. */
char *wf_email_key(const char *email);
bool wf_email_is_same(const char *one, const char *other);

/* Accepts real, deliverable addresses such as "o'neil+imh@buero.example": one '@', an unquoted RFC
 * 6531 local part (quotes could smuggle SMTP commands), a valid DNS domain, and at most 254 bytes. */
bool wf_email_is_valid(const char *text);
enum { WF_EMAIL_SMTP = 255 };
/* Converts the domain to ASCII for SMTP.  An address stored under an earlier release's looser rules is
 * left as it is.  Returns false if it cannot be given to a relay. */
bool wf_email_for_smtp(const char *text, char address[static WF_EMAIL_SMTP]);

#endif
