/* Carries out a decision about a listing, which is what a person lets the public registry show beside their name.  It
 * emails the link with which they choose, or writes their choice or the end of that link to an index that the gateway
 * reads.  The counter "wishes-mark" tells the gateway that a choice has changed. */
#include "listing_codec.h"
#include "wf_plan_mail.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

static void send_link(struct wf_plan *plan, const struct listing_event *event,
                      const struct listing *after)
{
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    mail.template_name = "registry-listing";
    mail.to_person_id = event->person;
    mail.association = event->association;
    mail.language = event->language;
    mail.link_purpose = ENDORSE__V1__LINK_PURPOSE__LINK_REGISTRY;
    mail.link_application = event->meta.self.id;
    mail.link_request = after->link_until;
    wf_plan_mail(plan, 0, mail, NULL, 0);
}

/* The index "listings" maps the entry's handle to "<person> <shows the number: 0 or 1> <sealed location>". */
static void index_choice(struct wf_plan *plan, const struct listing_event *event)
{
    g_autofree char *value = g_strdup_printf("%s %d %s", event->person, event->choice.shows_number,
                                             event->choice.location);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of("listings"),
                                           .member = wf_bytes_of(event->meta.self.id),
                                           .value = wf_bytes_of(value)});
    wf_plan_index(plan,
                  &(struct wf_index){.op = WF_INDEX_COUNT_UP, .name = wf_bytes_of("wishes-mark")});
}

static void index_ended_link(struct wf_plan *plan, const char *handle, const struct listing *after)
{
    g_autofree char *until = g_strdup_printf("%u", after->link_until);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of("ended-listing-links"),
                                           .member = wf_bytes_of(handle),
                                           .value = wf_bytes_of(until)});
}

static int listing_plan(void *service, const void *before, const void *event,
                        struct wf_verdict verdict, const void *after, const void *effects,
                        struct wf_plan *plan, struct wf_error *error)
{
    const struct listing_event *told = event;
    (void)service, (void)before, (void)effects, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    if (told->kind == LISTING_EVENT_WANTED)
        send_link(plan, told, after);
    else if (told->kind == LISTING_EVENT_ENDED)
        index_ended_link(plan, told->meta.self.id, after);
    else
        index_choice(plan, told);
    return 0;
}

const struct wf_machine listing_machine = {
    .kind = "listing",
    .discreet = true,
    .state_size = sizeof(struct listing),
    .event_size = sizeof(struct listing_event),
    .step = listing_step,
    .next_deadline = intake_no_deadline,
    .is_valid = listing_is_valid,
    .reasons = listing_reasons,
    .reason_count = LISTING_REASON_COUNT,
    .read = listing_read,
    .write = listing_write,
    .plan = listing_plan,
};
