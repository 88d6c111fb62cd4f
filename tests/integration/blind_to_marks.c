/* Loaded before GLib, this makes today's programs keep the invisible marks of an address, as earlier releases did. */
#include <glib.h>

GUnicodeType g_unichar_type(gunichar c)
{
    (void)c;
    return G_UNICODE_OTHER_LETTER;
}
