/* The switches of planted faults.  All processes of a test share them in one file, so what was reached is known
 * even after a kill -9.  isolate.sh links it into the test's own /tmp, because some programs get no environment.  Its first word is a counter.  Each fault then has two: whether it is on,
 * and as which it was reached. */
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

/* The compiler knows less about the range of a value that has gone through a switch. */
#pragma GCC diagnostic ignored "-Wconversion"
#pragma GCC diagnostic ignored "-Wsign-conversion"
#pragma GCC diagnostic ignored "-Wsign-compare"

static unsigned *planted_board;

__attribute__((constructor)) static void planted_open(void)
{
    int file = open("/tmp/planted.board", O_RDWR);
    if (file < 0)
        return;
    void *board =
        mmap(NULL, (size_t)lseek(file, 0, SEEK_END), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    if (board != MAP_FAILED)
        planted_board = board;
}

static int planted_is_on(unsigned number, const char *mark)
{
    (void)mark;
    if (!planted_board || !planted_board[1 + 2 * number])
        return 0;
    if (!planted_board[2 + 2 * number])
        planted_board[2 + 2 * number] = __atomic_add_fetch(planted_board, 1, __ATOMIC_RELAXED);
    return 1;
}
