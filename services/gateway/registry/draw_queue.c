/* Has certificates and badge pictures drawn by the program endorse-draw, one child process at a time, so that the
 * gateway's loop does not wait for them.  A job's "order" is the JSON that the child reads, and its output is the
 * file.  draw_queue_turn() collects a finished child and starts the next job.  Recent files are cached by the digest
 * of their order.  If too many jobs wait, in all or for one client, a new one ends with DRAW_BUSY. */
#include "draw_queue.h"

#include "http_text.h"
#include "wf_log.h"

#include <glib.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

enum { WAITING_MAX = 24, OF_ONE_CLIENT_MAX = 8, CACHE_SLOTS = 64, EXIT_NO_FONT = 3 };

struct job {
    char *order;
    char digest[HTTP_ETAG_SIZE];
    uint64_t client;
    draw_done_f *done;
    void *context;
};
struct cached_file {
    char digest[HTTP_ETAG_SIZE];
    struct wf_buffer file;
};
struct draw_queue {
    char *program;
    GQueue jobs;
    pid_t child; /* works on the first job; 0: none */
    int output;  /* of the child */
    struct cached_file cache[CACHE_SLOTS];
};

struct draw_queue *draw_queue_create(void)
{
    struct draw_queue *queue = g_new0(struct draw_queue, 1);
    g_autofree char *self = g_file_read_link("/proc/self/exe", NULL);
    g_autofree char *folder = g_path_get_dirname(self ? self : "/");
    queue->program = g_build_filename(folder, "endorse-draw", NULL);
    return queue;
}

static struct cached_file *slot_of(struct draw_queue *queue, const struct job *job)
{
    return &queue->cache[g_str_hash(job->digest) % CACHE_SLOTS];
}

static bool is_cached(struct draw_queue *queue, const struct job *job)
{
    return strcmp(slot_of(queue, job)->digest, job->digest) == 0;
}

static void finish(struct draw_queue *queue, struct job *job, enum draw_result result)
{
    struct wf_bytes none = {0};
    job->done(job->context, result,
              result == DRAW_DONE ? wf_buffer_bytes(&slot_of(queue, job)->file) : none);
    free(job->order);
    g_free(job);
}

void draw_queue_destroy(struct draw_queue **out)
{
    struct draw_queue *queue = g_steal_pointer(out);
    if (queue->child) {
        (void)kill(queue->child, SIGKILL);
        (void)waitpid(queue->child, NULL, 0);
        (void)close(queue->output);
    }
    while (queue->jobs.length)
        finish(queue, g_queue_pop_head(&queue->jobs), DRAW_BUSY);
    for (size_t i = 0; i < CACHE_SLOTS; i++)
        wf_buffer_fini(&queue->cache[i].file);
    g_free(queue->program);
    g_free(queue);
}

static bool has_room(const struct draw_queue *queue, uint64_t client)
{
    unsigned own = 0;
    for (const GList *link = queue->jobs.head; link; link = link->next)
        own += ((const struct job *)link->data)->client == client;
    return own < OF_ONE_CLIENT_MAX && queue->jobs.length < WAITING_MAX;
}

void draw_queue_add(struct draw_queue *queue, const json_t *order, uint64_t client,
                    draw_done_f *done, void *context)
{
    struct job *job = g_new(struct job, 1);
    *job = (struct job){.order = json_dumps(order, JSON_COMPACT),
                        .client = client,
                        .done = done,
                        .context = context};
    if (!job->order) { /* a policy's text is not UTF-8 */
        finish(queue, job, DRAW_FAILED);
        return;
    }
    http_etag(wf_bytes_of(job->order), job->digest);
    if (is_cached(queue, job))
        finish(queue, job, DRAW_DONE);
    else if (has_room(queue, client))
        g_queue_push_tail(&queue->jobs, job);
    else
        finish(queue, job, DRAW_BUSY);
}

/* The child inherits no environment and no other descriptor. */
static int spawn(struct draw_queue *queue, int input)
{
    posix_spawn_file_actions_t files;
    WF_ASSERT(posix_spawn_file_actions_init(&files) == 0 &&
              posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO) == 0 &&
              posix_spawn_file_actions_adddup2(&files, queue->output, STDOUT_FILENO) == 0 &&
              posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1) == 0);
    int failure = posix_spawn(&queue->child, queue->program, &files, NULL,
                              (char *[]){queue->program, NULL}, (char *[]){NULL});
    (void)posix_spawn_file_actions_destroy(&files);
    return failure;
}

/* Files in memory, unlike pipes, never block and never put a name on a disk. */
static bool start(struct draw_queue *queue, const char *order)
{
    int input = memfd_create("order", MFD_CLOEXEC);
    queue->output = memfd_create("drawing", MFD_CLOEXEC);
    bool is_ready = input >= 0 && queue->output >= 0 && pwrite(input, order, strlen(order), 0) >= 0;
    int failure = is_ready ? spawn(queue, input) : errno;
    (void)close(input);
    if (failure) {
        wf_log(WF_LOG_NOT_DRAWN, "why=%s: %s", queue->program, g_strerror(failure));
        (void)close(queue->output);
        queue->child = 0;
    }
    return !failure;
}

static enum draw_result collect(struct draw_queue *queue, const struct job *job, int status)
{
    g_autoptr(GMappedFile) file = g_mapped_file_new_from_fd(queue->output, FALSE, NULL);
    (void)close(queue->output);
    queue->child = 0;
    if (status != 0 || !file) {
        bool lacks_font = WIFEXITED(status) && WEXITSTATUS(status) == EXIT_NO_FONT;
        wf_log(WF_LOG_NOT_DRAWN, "why=endorse-draw %s status=%d",
               lacks_font ? "lacks a font" : "failed", status);
        return lacks_font ? DRAW_NO_FONT : DRAW_FAILED;
    }
    struct cached_file *cached = slot_of(queue, job);
    memcpy(cached->digest, job->digest, sizeof cached->digest);
    wf_buffer_clear(&cached->file);
    wf_buffer_append(&cached->file, g_mapped_file_get_contents(file),
                     g_mapped_file_get_length(file));
    return DRAW_DONE;
}

bool draw_queue_turn(struct draw_queue *queue)
{
    int status = -1;
    if (queue->child && waitpid(queue->child, &status, WNOHANG) != 0) {
        struct job *job = g_queue_pop_head(&queue->jobs);
        finish(queue, job, collect(queue, job, status));
    }
    while (!queue->child && queue->jobs.length) {
        const struct job *job = g_queue_peek_head(&queue->jobs);
        if (is_cached(queue, job))
            finish(queue, g_queue_pop_head(&queue->jobs), DRAW_DONE);
        else if (!start(queue, job->order))
            finish(queue, g_queue_pop_head(&queue->jobs), DRAW_FAILED);
    }
    return queue->child != 0;
}
