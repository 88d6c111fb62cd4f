/* endorse-draw: reads an order, a JSON object of finished texts, on standard input, and writes a certificate (PDF) or a
 * badge (PNG) to standard output. If no font has one of the characters, it writes nothing and exits with EXIT_NO_FONT.
 * See SPEC.md. */
#include "draw.h"

#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

enum { EXIT_USAGE = 2, EXIT_NO_FONT = 3, TIMEOUT_S = 30, NICENESS = 5 };

static int draw(const json_t *order)
{
    struct drawing drawing = {.order = order};
    g_autoptr(GByteArray) file = g_byte_array_new();
    bool is_badge = strcmp(draw_member(&drawing, "kind"), "badge") == 0;
    if (!(is_badge ? draw_badge(&drawing, file) : draw_certificate(&drawing, file)))
        return EXIT_FAILURE;
    if (drawing.lacks_letters)
        return EXIT_NO_FONT;
    bool is_written = fwrite(file->data, 1, file->len, stdout) == file->len && fflush(stdout) == 0;
    return is_written ? EXIT_SUCCESS : EXIT_FAILURE;
}

int main(int argc, char **argv)
{
    (void)alarm(TIMEOUT_S);
    (void)setpriority(PRIO_PROCESS, 0, NICENESS);
    if (argc == 2 && strcmp(argv[1], "--version") == 0)
        return puts("endorse-draw " WF_VERSION) < 0;
    json_t *order = argc == 1 ? json_loadf(stdin, 0, NULL) : NULL;
    if (!order) {
        bool is_help = argc == 2 && (strcmp(argv[1], "--help") == 0 || strcmp(argv[1], "-h") == 0);
        (void)fprintf(is_help ? stdout : stderr, "Usage: %s < ORDER.json > FILE\n", argv[0]);
        return is_help ? EXIT_SUCCESS : EXIT_USAGE;
    }
    _exit(draw(order)); /* the font libraries keep threads and caches, which need no tidying */
}
