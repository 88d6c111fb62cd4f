/* http_listen.h - the listening socket, and room for the descriptors of its connections. */
#ifndef HTTP_LISTEN_H
#define HTTP_LISTEN_H

#include "wf_error.h"

#include <stdint.h>

/* The descriptor, or -1. */
int http_listen(const char *address, uint16_t port, struct wf_error *error) WF_MUST_CHECK;
uint16_t http_listen_port(int fd);
bool http_listen_is_loopback(int fd);
/* Many systems give a program 1,024 descriptors until it asks for more. */
void http_listen_room(unsigned connections);

#endif
