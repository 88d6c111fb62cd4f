/* Credentials, those who follow an entry, and what a person lets the registry show. */
#include "intake_part.h"

#include "listing_codec.h"
#include "person_codec.h"
#include "registry_tier.h"
#include "watcher_codec.h"
#include "wf_config.h"

#include <string.h>

/* Without the secret no credentials are issued. */
static int open_badges(struct intake *intake, const struct wf_config *config,
                       struct wf_error *error)
{
    struct badge_signer *badge = &intake->registry->badge;
    uint8_t seed[32];
    const char *url = wf_config_text(config, "public_url");
    if (!wf_config_secret(config, "badge-key"))
        return 0;
    if (strlen(url) > BADGE_URL_MAX)
        return wf_fail(error, WF_CONFIG, "public_url has %d characters at most", BADGE_URL_MAX);
    strcpy(badge->public_url, url);
    if (wf_config_key(config, "badge-key", seed, error) != 0)
        return -1;
    struct wf_keyring ring = wf_keyring_of(seed, WF_KEY_SIGNS);
    wf_jws_key_make(ring.keys[0], WF_JWS_ES256, &badge->key);
    for (unsigned i = 1; i < ring.count; i++)
        wf_jws_key_make(ring.keys[i], WF_JWS_ES256, &badge->former[badge->former_count++]);
    wf_jws_key_make(ring.keys[ring.count - 1], WF_JWS_EDDSA, &badge->past);
    explicit_bzero(seed, sizeof seed);
    badge->is_able = true;
    return 0;
}

static const struct intake_machine machines[] = {
    {&watcher_machine, .decode = watcher_decode, .perform = watcher_forget},
    {&listing_machine, .decode = listing_decode},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_WATCH_ASKED, .seal = watcher_seal},
    {WF_MESSAGE_SIGN_IN_WANTED, .seal = watcher_seal},
    {WF_MESSAGE_LISTING_CHOSEN, .seal = listing_seal},
    {0},
};

static const struct wf_question questions[] = {
    {WF_MESSAGE_BADGE_ASKED, &person_machine, NULL, badge_answer},
    {WF_MESSAGE_BADGE_DOCUMENT_ASKED, NULL, NULL, badge_document_answer},
    {0},
};

const struct intake_part registry_part = {
    .machines = machines,
    .handlers = handlers,
    .questions = questions,
    .state_size = sizeof(struct registry_tier),
    .open = open_badges,
};
