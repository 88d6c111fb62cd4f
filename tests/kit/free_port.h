/* free_port.h - a loopback port for a server that cannot choose its own. */
#ifndef FREE_PORT_H
#define FREE_PORT_H

#include <stdint.h>

/* No other test gets this port until the process ends, so it stays free while a server restarts. */
uint16_t free_port(void);

#endif
