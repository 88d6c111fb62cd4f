/* wf_shared_settings.h - the rows of settings that several programs have.  One line of the settings file sets
 * them all, so each has one meaning.  A program names those it uses in its table (wf_domain.settings). */
#ifndef WF_SHARED_SETTINGS_H
#define WF_SHARED_SETTINGS_H

/* clang-format off */
#define WF_SHARED_POLICY_DIR {"policy_dir", WF_SETTING_TEXT, "deploy/policy", 0, 0, \
    "Folder of the associations' policy files."}
#define WF_SHARED_FORMS_DIR WF_SHARED_FORMS_DIR_OR("deploy/forms")
#define WF_SHARED_FORMS_DIR_OR(fallback) {"forms_dir", WF_SETTING_TEXT, fallback, 0, 0, \
    "Folder of the rating forms."}
#define WF_SHARED_EXAM_FORMS_DIR WF_SHARED_EXAM_FORMS_DIR_OR("deploy/exam/forms")
#define WF_SHARED_EXAM_FORMS_DIR_OR(fallback) {"exam_forms_dir", WF_SETTING_TEXT, fallback, 0, 0, \
    "Folder of the forms of the exam's second part."}
#define WF_SHARED_RULES_DIR WF_SHARED_RULES_DIR_OR("deploy/exam/rules")
#define WF_SHARED_RULES_DIR_OR(fallback) {"rules_dir", WF_SETTING_TEXT, fallback, 0, 0, \
    "Folder of the exam's rule packs."}
#define WF_SHARED_HTTP_ADDRESS {"http_address", WF_SETTING_TEXT, "127.0.0.1", 0, 0, \
    "Numeric address to listen on; put a TLS proxy in front of a public one."}
#define WF_SHARED_TRUSTED_PROXIES {"trusted_proxies", WF_SETTING_TEXT, "127.0.0.1, ::1", 0, 0, \
    "Addresses and networks of proxies whose X-Forwarded-For header is trusted."}
#define WF_SHARED_PUBLIC_URL {"public_url", WF_SETTING_TEXT, "http://127.0.0.1:8080", 0, 0, \
    "Address of the public pages, which links and credentials carry; unless it is a sandbox on " \
    "this machine, the operations pages need their token."}
#define WF_SHARED_DESK_URL {"desk_url", WF_SETTING_TEXT, "http://127.0.0.1:8081", 0, 0, \
    "Where exam readers reach the desk; it begins their links, and with https their cookies are " \
    "for https only."}
#define WF_SHARED_SMTP_URL {"smtp_url", WF_SETTING_TEXT, "", 0, 0, \
    "The relay, smtp://host:port/our.name or smtps://; empty: emails wait, but a sandbox " \
    "keeps them, and /sandbox/mail shows them."}
#define WF_SHARED_WEBHOOK_ALLOW_PRIVATE {"webhook_allow_private", WF_SETTING_FLAG, "no", 0, 0, \
    "Webhooks may go to private addresses and by plain HTTP; a sandbox may call its own machine " \
    "anyway."}
#define WF_SHARED_KEEP_TEXT_DAYS {"keep_text_days", WF_SETTING_NUMBER, "400", 0, 3650, \
    "Days to keep a paper for appeals after its result; 0: forever."}
#define WF_SHARED_CALIBRATION_PERCENT {"calibration_percent", WF_SETTING_NUMBER, "0", 0, 50, \
    "Percentage of an exam reader's papers that are finished ones, given for practice; 0: none."}

/* A program that can do without one of these gives "" as its default. */
#define WF_SHARED_ETHICS_DIR(fallback) {"ethics_dir", WF_SETTING_TEXT, fallback, 0, 0, \
    "Folder of the codes of ethics; empty: any version of a signed code counts."}
#define WF_SHARED_STAFF_URL(fallback) {"staff_url", WF_SETTING_TEXT, fallback, 0, 0, \
    "Where staff reach the workspace; links and /ops lead there, and with https their cookies are" \
    " for https only."}
/* clang-format on */

#endif
