#include "book.h"

#include "book_texts.def"

enum { READERS = STAFF_COORDINATOR | STAFF_AUDITOR };

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/payments", READERS, book_page},
    {STAFF_SEARCH, "/A/payments", READERS, book_page},
    STAFF_GET_AND_POST("/A/payments/returned", STAFF_COORDINATOR, book_returned_page),
    {STAFF_GET, "/A/scholarships", READERS, book_scholarships_page},
    {0},
};
static const struct staff_link links[] = {
    {STAFF_MORE_LISTS, 23, "/A/payments", TEXT_BOOK, TEXT_BOOK_HINT},
    {STAFF_MORE_LISTS, 27, "/A/scholarships", TEXT_SCHOLARSHIPS, TEXT_SCHOLARSHIPS_HINT},
    {0}};

const struct staff_area book_area = {.routes = routes, .links = links};
