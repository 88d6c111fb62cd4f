/* Check writes the place of every assertion that holds to a file, to say how far a test got that crashed.  In a walk of
 * a million assertions that takes longer than the walk, so only the first of each test's process are written. */
enum { MARKS_MAX = 2000 };

void __real__mark_point(const char *file, int line);
void __wrap__mark_point(const char *file, int line);

void __wrap__mark_point(const char *file, int line)
{
    static thread_local unsigned marks;
    if (marks > MARKS_MAX)
        return;
    if (marks++ < MARKS_MAX)
        __real__mark_point(file, line);
    else
        __real__mark_point("somewhere after many assertions (tests/check_marks.c)", 1);
}
