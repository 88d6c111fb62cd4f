/* wf_color.h - an association's color, made readable (WCAG 2, contrast of 4.5 to 1).  Pure. */
#ifndef WF_COLOR_H
#define WF_COLOR_H

enum { WF_COLOR = sizeof "#17605a" };
#define WF_PRODUCT_COLOR "#17605a"

/* "#" and six hexadecimal digits. */
bool wf_color_is_valid(const char *color);
/* The color itself if it is readable on such a page, else its nearest shade or tint that is; "" if it is not
 * valid.  `readable` may be `color`. */
void wf_color_on_light(const char *color, char readable[static WF_COLOR]);
void wf_color_on_dark(const char *color, char readable[static WF_COLOR]);

#endif
