/* Two replicas in a row behind a primary: bench_replicas.h. */
#include "bench_replicas.h"
#include "free_port.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PORT_TEXT = 8, PATH_TEXT = 96, PAUSE_MS = 20, TIMEOUT_MS = 60000 };

static bool reply_has(struct redis_fixture *redis, const char *const *words, size_t count,
                      const char *wanted)
{
    struct wf_buffer reply = {0};
    redis_fixture_do(redis, "admin", "pw-admin", &reply, words, count);
    bool has = strstr((const char *)reply.data, wanted) != NULL;
    wf_buffer_fini(&reply);
    return has;
}

static void set(struct redis_fixture *redis, const char *name, const char *value)
{
    const char *const words[] = {"CONFIG", "SET", name, value};
    WF_ASSERT(reply_has(redis, words, 4, "OK"));
}

static bool info_has(struct redis_fixture *redis, const char *wanted)
{
    const char *const words[] = {"INFO"};
    return reply_has(redis, words, 1, wanted);
}

static void wait_for_info(struct redis_fixture *redis, const char *wanted)
{
    for (int waited_ms = 0; !info_has(redis, wanted); waited_ms += PAUSE_MS) {
        WF_ASSERT(waited_ms < TIMEOUT_MS);
        (void)poll(NULL, 0, PAUSE_MS);
    }
}

/* One file is the key, the certificate, and the authority of all three. */
static void make_certificate(const char *folder, char path[static PATH_TEXT])
{
    char command[256];
    (void)snprintf(path, PATH_TEXT, "%s/secrets/tls.pem", folder);
    (void)snprintf(
        command, sizeof command,
        "openssl req -x509 -newkey ed25519 -noenc -subj /CN=bench -keyout - >%s 2>/dev/null", path);
    WF_ASSERT(system(command) == 0); // NOLINT: the folder's name is ours
}

static void use_tls(struct redis_fixture *redis, const char *certificate)
{
    set(redis, "tls-key-file", certificate);
    set(redis, "tls-cert-file", certificate);
    set(redis, "tls-ca-cert-file", certificate);
    set(redis, "tls-replication", "yes");
}

static void start_behind(struct redis_fixture *replica, struct redis_fixture *source,
                         const char *certificate)
{
    char port[PORT_TEXT];
    (void)snprintf(port, PORT_TEXT, "%u", free_port());
    set(source, "bind", "127.0.0.1");
    set(source, "tls-port", port);
    redis_fixture_start_users(replica, "masteruser admin\nmasterauth pw-admin");
    use_tls(replica, certificate);
    const char *const follow[] = {"REPLICAOF", "127.0.0.1", port};
    WF_ASSERT(reply_has(replica, follow, 3, "OK"));
    wait_for_info(replica, "master_link_status:up");
    wait_for_info(replica, "aof_rewrite_in_progress:0");
}

void bench_replicas_start(struct bench_replicas *replicas, struct redis_fixture *primary)
{
    char certificate[PATH_TEXT];
    make_certificate(primary->folder, certificate);
    use_tls(primary, certificate);
    start_behind(&replicas->first, primary, certificate);
    start_behind(&replicas->second, &replicas->first, certificate);
}

static void stop_replica(struct redis_fixture *replica)
{
    WF_ASSERT(info_has(replica, "master_link_status:up"));
    redis_fixture_stop(replica);
}

void bench_replicas_stop(struct bench_replicas *replicas)
{
    stop_replica(&replicas->second);
    stop_replica(&replicas->first);
}
