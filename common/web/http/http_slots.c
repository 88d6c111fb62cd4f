#include "http_slots.h"

#include <string.h>

enum { TABLE = 2 * HTTP_SLOTS_MAX };

struct tally {
    uint64_t client;
    unsigned held;
};

static struct tally *find(struct tally *tallies, uint64_t client)
{
    size_t at = (size_t)((client * UINT64_C(0x9e3779b97f4a7c15)) >> 32) % TABLE;
    while (tallies[at].held && tallies[at].client != client)
        at = (at + 1) % TABLE;
    return &tallies[at];
}

int http_slots_yield(const struct http_slots *slots, unsigned share)
{
    struct tally tallies[TABLE];
    int found = -1;
    unsigned max = 0;
    memset(tallies, 0, sizeof tallies);
    for (int i = 0; i < HTTP_SLOTS_MAX; i++) {
        if (!slots->seats[i].taken || slots->seats[i].share != share)
            continue;
        struct tally *tally = find(tallies, slots->seats[i].client);
        tally->client = slots->seats[i].client;
        tally->held++;
    }
    for (int i = 0; i < HTTP_SLOTS_MAX; i++) {
        const struct http_seat *seat = &slots->seats[i];
        if (!seat->taken || seat->share != share || !seat->yields)
            continue;
        unsigned held = find(tallies, seat->client)->held;
        if (held > max || (held == max && seat->arrival < slots->seats[found].arrival)) {
            max = held;
            found = i;
        }
    }
    return found;
}

int http_slots_take(struct http_slots *slots, int number, unsigned share, uint64_t client)
{
    http_slots_leave(slots, number);
    slots->seats[number] = (struct http_seat){.taken = true,
                                              .yields = true,
                                              .share = (uint8_t)share,
                                              .client = client,
                                              .arrival = ++slots->arrivals};
    return ++slots->used[share] > slots->max[share] ? http_slots_yield(slots, share) : -1;
}

void http_slots_leave(struct http_slots *slots, int number)
{
    if (slots->seats[number].taken)
        slots->used[slots->seats[number].share]--;
    slots->seats[number] = (struct http_seat){0};
}
