#include "sys_clock.h"

#include "wf_error.h"

#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>

static wf_time milliseconds(clockid_t which)
{
    struct timespec now;
    WF_ASSERT(clock_gettime(which, &now) == 0);
    return (wf_time)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static wf_time wall(struct wf_clock *clock)
{
    (void)clock;
    return milliseconds(CLOCK_REALTIME);
}

static wf_time monotonic(struct wf_clock *clock)
{
    (void)clock;
    return milliseconds(CLOCK_MONOTONIC);
}

static void entropy(struct wf_clock *clock, void *bytes, size_t length)
{
    (void)clock;
    for (size_t done = 0; done < length;) {
        ssize_t more = getrandom((uint8_t *)bytes + done, length - done, 0);
        if (more > 0) /* otherwise a signal interrupted the call */
            done += (size_t)more;
    }
}

/* Empty if the kernel has no boot id; every program start then counts as a reboot. */
static const char *boot_id(void)
{
    static char id[37];
    static bool is_read;
    FILE *file = is_read ? NULL : fopen("/proc/sys/kernel/random/boot_id", "re");
    is_read = true;
    if (file && fscanf(file, "%36s", id) != 1)
        id[0] = '\0';
    if (file)
        (void)fclose(file);
    return id;
}

/* A pause or suspend can fall between reading the two clocks; in that case they are read again. */
static void moment(struct wf_clock *clock, struct wf_moment *moment)
{
    enum { TRIES = 10, TOGETHER_MS = 100 };
    wf_time before = 0;
    for (int i = 0; i < TRIES; i++) {
        before = milliseconds(CLOCK_BOOTTIME);
        moment->wall = wall(clock);
        moment->since_boot = milliseconds(CLOCK_BOOTTIME);
        if (moment->since_boot - before <= TOGETHER_MS)
            break;
    }
    memcpy(moment->boot, boot_id(), sizeof moment->boot);
}

struct wf_clock *sys_clock(void)
{
    static struct wf_clock clock = {
        .wall = wall, .monotonic = monotonic, .entropy = entropy, .moment = moment};
    return &clock;
}
