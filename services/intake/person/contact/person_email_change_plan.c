/* Turns the effects of a changed email address into messages.  The letter to the former address goes straight to the
 * courier, or to the person's standing in renewal, which decides whether to send it.  Each of the person's registry
 * listings is told that its mailed link has ended.  The address stays sealed throughout. */
#include "person_email_change_plan.h"

#include "person_tier.h"
#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <sodium.h>

enum { SEALED_HEX = 2 * PERSON_SEALED + 1 };

/* The letter carries the address itself, because the record may change again before it leaves. */
static char *in_hex(const struct person_sealed *address, char hex[static SEALED_HEX])
{
    return sodium_bin2hex(hex, SEALED_HEX, address->bytes, address->length);
}

/* Without a `former` address, it goes to the present one. */
static void send_letter(struct wf_plan *plan, const char *person, const char *association,
                        const char *name, const struct person_sealed *former)
{
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    Endorse__V1__MailArgument address = ENDORSE__V1__MAIL_ARGUMENT__INIT, *list[] = {&address};
    char hex[SEALED_HEX], effect[33];
    address.name = "sealed-address";
    address.value = former ? in_hex(former, hex) : "";
    mail.template_name = name;
    mail.to_person_id = person;
    mail.association = association;
    mail.arguments = list;
    mail.n_arguments = former != NULL;
    wf_plan_effect_id(plan, former == NULL, effect);
    wf_plan_send(plan, WF_MESSAGE_MAIL_REQUESTED, effect, &mail.base);
}

/* Lets the standing send the letter.  After a bounce it gets no address, and just clears the
 * bounce. */
static void pass_to_standing(struct wf_plan *plan, const char *person, const char *association,
                             const struct person_state *before)
{
    Endorse__V1__AddressReplaced message = ENDORSE__V1__ADDRESS_REPLACED__INIT;
    g_autofree char *standing = g_strconcat(association, "~", person, NULL);
    char hex[SEALED_HEX] = "";
    message.sealed_address = before->has_bounced ? hex : in_hex(&before->email, hex);
    wf_plan_send(plan, WF_MESSAGE_ADDRESS_REPLACED, standing, &message.base);
}

/* Tells each standing once, except that of `asked`.  Without the former address, it writes only to the new one. */
static void pass_to_others(struct wf_plan *plan, const char *person, const char *asked,
                           const struct person_state *state)
{
    static const Endorse__V1__AddressReplaced message = ENDORSE__V1__ADDRESS_REPLACED__INIT;
    FOR_EACH (one, standings, state) {
        g_autofree char *standing = g_strconcat(one->association, "~", person, NULL);
        if (strcmp(one->association, asked) != 0 &&
            one ==
                FIRST(other, standings, state, strcmp(other->association, one->association) == 0))
            wf_plan_send(plan, WF_MESSAGE_ADDRESS_REPLACED, standing, &message.base);
    }
}

static void end_listing_links(const struct intake *intake, const char *person,
                              const struct person_state *state, struct wf_plan *plan)
{
    static const Endorse__V1__Empty nothing = ENDORSE__V1__EMPTY__INIT;
    FOR_EACH (one, standings, state) {
        char handle[WF_HANDLE_TEXT];
        wf_people_handle(intake->person_key, one->association, person, one->category, one->age_line,
                         handle);
        wf_plan_send(plan, WF_MESSAGE_LISTING_LINK_ENDED, handle, &nothing.base);
    }
}

void person_address_plan(const struct intake *intake, const struct person_state *before,
                         const struct person_event *event, const struct person_effect *effect,
                         struct wf_plan *plan)
{
    const char *person = event->meta.self.id;
    if (effect->kind == PERSON_END_LISTING_LINKS)
        end_listing_links(intake, person, before, plan);
    else if (effect->kind == PERSON_PASS_FORMER)
        pass_to_standing(plan, person, effect->association, before);
    else if (effect->kind == PERSON_NOTIFY_CLAIMANT)
        send_letter(plan, person, effect->association, "records-found", NULL);
    else if (effect->kind == PERSON_PASS_ADDRESS)
        pass_to_others(plan, person, effect->association, before);
    else
        send_letter(plan, person,
                    effect->association[0] ? effect->association : intake->exam_office,
                    event->kind == PERSON_EVENT_SAID ? "records-joined" : "address-changed",
                    event->kind == PERSON_EVENT_SAID &&
                            !person_takes_claimants_address(before, &event->joined)
                        ? &event->joined.email
                        : &before->email);
}
