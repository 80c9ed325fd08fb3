/*
 * Simulates host names and network interfaces. LOCKSTEP_HOST is the server's own name. The file `hosts` in
 * its working directory has a line `ADDRESS NAME` for each node.
 *
 * Invariants:
 * - Names resolve only through that file, apart from `localhost`. No DNS query is made.
 * - The server sees a single network interface, which has its simulated address.
 */
#include "runtime.h"
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <strings.h>

static const char *ownName(void) { return getenv("LOCKSTEP_HOST") ? getenv("LOCKSTEP_HOST") : "localhost"; }

/* Returns the address of a host name in dotted-decimal form, or NULL if the name is unknown. */
static const char *lookUp(const char *name) {
  static char hosts[16384];
  static long size;
  if (strcmp(name, "localhost") == 0) return "127.0.0.1";
  if (!size) {
    int file = (int)CALL(SYS_openat, AT_FDCWD, "hosts", O_RDONLY | O_CLOEXEC);
    size = CALL(SYS_read, file, hosts, sizeof hosts - 1);
    CALL(SYS_close, file);
    /* Split the file into NUL-terminated strings, in which addresses and names alternate. */
    for (long at = 0; at < size; at += 1)
      if (hosts[at] == ' ' || hosts[at] == '\n') hosts[at] = 0;
  }
  for (const char *address = hosts, *host; address < hosts + size; address = host + strlen(host) + 1) {
    host = address + strlen(address) + 1;
    if (strcasecmp(host, name) == 0) return address;
  }
  return NULL;
}

/* Returns the server's simulated IPv4 address, or the loopback address if its name is not in `hosts`. */
uint32_t ownAddress(void) {
  const char *address = lookUp(ownName());
  return address ? ntohl(inet_addr(address)) : INADDR_LOOPBACK;
}

int gethostname(char *name, size_t size) { return snprintf(name, size, "%s", ownName()), 0; }

/*
 * Resolves a name through `hosts`. The C library only parses the numeric address, and never queries a
 * resolver.
 */
int getaddrinfo(const char *name, const char *port, const struct addrinfo *hints, struct addrinfo **found) {
  struct addrinfo numeric = {0};
  if (hints) numeric = *hints;
  const char *address = name && !(numeric.ai_flags & AI_NUMERICHOST) ? lookUp(name) : NULL;
  numeric.ai_flags = (numeric.ai_flags & ~AI_ADDRCONFIG) | AI_NUMERICHOST;
  return REAL(getaddrinfo)(address ? address : name, port, &numeric, found);
}

struct hostent *gethostbyname(const char *name) {
  const char *address = lookUp(name);
  return address ? REAL(gethostbyname)(address) : NULL;
}

int getnameinfo(const struct sockaddr *address, socklen_t size, char *host, socklen_t hostSize, char *port, socklen_t portSize,
                int flags) {
  if (flags & NI_NAMEREQD) return EAI_NONAME;
  return REAL(getnameinfo)(address, size, host, hostSize, port, portSize, flags | NI_NUMERICHOST);
}

int getifaddrs(struct ifaddrs **found) {
  static struct sockaddr_in address = {.sin_family = AF_INET};
  static struct ifaddrs interface = {.ifa_name = "eth0", .ifa_flags = IFF_UP, .ifa_addr = (struct sockaddr *)&address};
  address.sin_addr.s_addr = htonl(ownAddress());
  *found = &interface;
  return 0;
}

void freeifaddrs(struct ifaddrs *interfaces) { (void)interfaces; }
