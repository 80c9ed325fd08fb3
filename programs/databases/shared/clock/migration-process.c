/* Preloaded into a migration command and all processes that it starts. Their connections go to Lockstep's temporary database,
   whatever address they name, and their time of day and random numbers are the same each time. LOCKSTEP_MIGRATION names the file that
   is shared with Lockstep. A test command is confined too, but keeps the real clock and random numbers, and reaches its own servers. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/prctl.h>
#include <linux/seccomp.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sched.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

/* The digest of this file: a test compares it. */
__attribute__((used)) static const char source[] = SOURCE;

#define PATH_BYTES sizeof(((struct sockaddr_un *)0)->sun_path)
#define PORTS 65536

/* migration/sandbox.ts writes the same. */
static struct {
  volatile int64_t now; /* microseconds since 1970 */
  int32_t port; /* of the gateway, on 127.0.0.1 */
  int32_t use_landlock;
  int32_t confinement; /* set here: 1 Landlock, 2 seccomp, 3 neither is available */
  int32_t refused_port; /* set here: the last one */
  char socket[PATH_BYTES]; /* of the gateway */
  char temporary[PATH_BYTES]; /* TMPDIR, with a final slash */
  int32_t runs_tests; /* what follows is only for a test command */
  volatile uint8_t ports[PORTS]; /* set here: the flags below */
  uint16_t routes[PORTS]; /* for each port, that of a gateway on 127.0.0.1, or 0 */
} *shared;

enum { LISTENS_V4 = 1, LISTENS_V6 = 2, WAS_REFUSED = 4 };

static int runs_tests(void) { return shared && shared->runs_tests; }
static int is_repeatable(void) { return shared && !shared->runs_tests; }

/* Statically linked programs ignore this library, so the kernel confines them. Landlock (Linux 6.7) leaves them the gateway's port. */
static int confine_by_landlock(void) {
  enum { CREATE_RULESET = 444, ADD_RULE, RESTRICT_SELF, RULE_NET_PORT = 2, CONNECT_TCP = 2 };
  uint64_t handled[2] = {0, CONNECT_TCP}, rule[2] = {CONNECT_TCP, (uint64_t)shared->port};
  int rules = (int)syscall(CREATE_RULESET, handled, sizeof handled, 0);
  if (rules < 0) return 0;
  int done = syscall(ADD_RULE, rules, RULE_NET_PORT, rule, 0) == 0 && syscall(RESTRICT_SELF, rules, 0) == 0;
  close(rules);
  return done;
}

/* An unused fourth argument that marks the connect calls of this library. */
#define CHECKED 0x10c857e9

/* Without Landlock, they cannot connect at all. */
static int confine_by_seccomp(void) {
  struct sock_filter steps[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_connect, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[3])),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, CHECKED, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {sizeof steps / sizeof *steps, steps};
  return syscall(SYS_prctl, PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter, 0, 0) == 0;
}

/* SplitMix64. The sequence restarts when the clock advances, so that two commands in a row do not draw the same UUIDs. */
static uint64_t next_random(void) {
  static int64_t seed;
  static uint64_t state;
  if (seed != shared->now) state = (uint64_t)(seed = shared->now);
  uint64_t mixed = (state += 0x9e3779b97f4a7c15u);
  mixed = (mixed ^ (mixed >> 30)) * 0xbf58476d1ce4e5b9u;
  mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111ebu;
  return mixed ^ (mixed >> 31);
}

ssize_t getrandom(void *out, size_t size, unsigned flags) {
  if (!is_repeatable()) return syscall(SYS_getrandom, out, size, flags);
  uint64_t value = 0;
  for (size_t at = 0; at < size; at += 1) {
    value = at % 8 ? value >> 8 : next_random();
    ((volatile unsigned char *)out)[at] = (unsigned char)value;
  }
  return (ssize_t)size;
}

int getentropy(void *out, size_t size) { return getrandom(out, size, 0) == (ssize_t)size ? 0 : -1; }

/* Node exports OpenSSL, whose generator is behind node:crypto and seeds Math.random. This is its RAND_METHOD. */
static int random_bytes(unsigned char *out, int size) { return getrandom(out, (size_t)size, 0) == size; }
static int is_seeded(void) { return 1; }
static const struct {
  void *seed;
  int (*bytes)(unsigned char *, int);
  void *cleanup, *add;
  int (*pseudorand)(unsigned char *, int), (*status)(void);
} generator = {NULL, random_bytes, NULL, NULL, random_bytes, is_seeded};
int RAND_set_rand_method(const void *method);
#pragma weak RAND_set_rand_method

/* Scripts often replace NODE_OPTIONS, which would drop the recorder. */
static void keep_node_options(void) {
  const char *needed = getenv("LOCKSTEP_NODE_OPTIONS"), *given = getenv("NODE_OPTIONS");
  char *both;
  if (!needed || (given && strstr(given, needed))) return;
  if (asprintf(&both, "%s %s", needed, given ? given : "") > 0) setenv("NODE_OPTIONS", both, 1);
}

__attribute__((constructor)) static void begin(void) {
  const char *path = getenv("LOCKSTEP_MIGRATION");
  int file = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  void *at = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (at == MAP_FAILED) return;
  shared = at;
  if (runs_tests()) keep_node_options();
  else if (RAND_set_rand_method) RAND_set_rand_method(&generator);
  /* Only in the first process: the others inherit it. */
  if (shared->confinement) return;
  syscall(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  shared->confinement = shared->use_landlock && confine_by_landlock() ? 1 : confine_by_seccomp() ? 2 : 3;
}

/* Reads after which a process counts as busy-waiting, and gains a second. */
#define READS_PER_SECOND 1000000

/* Only the time of day: timers and timeouts follow the real monotonic clock. */
int clock_gettime(clockid_t clock, struct timespec *out) {
  static int64_t reads;
  if (!is_repeatable() || (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE))
    return (int)syscall(SYS_clock_gettime, clock, out);
  int64_t now = shared->now;
  out->tv_sec = now / 1000000 + ++reads / READS_PER_SECOND;
  out->tv_nsec = now % 1000000 * 1000;
  return 0;
}

int gettimeofday(struct timeval *restrict out, void *restrict zone) {
  struct timespec now;
  (void)zone;
  clock_gettime(CLOCK_REALTIME, &now);
  out->tv_sec = now.tv_sec;
  out->tv_usec = now.tv_nsec / 1000;
  return 0;
}

time_t time(time_t *out) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (out) *out = now.tv_sec;
  return now.tv_sec;
}

/* Every host name resolves, without a DNS query. */
int getaddrinfo(const char *restrict host, const char *restrict service, const struct addrinfo *restrict hints,
                struct addrinfo **restrict found) {
  __typeof__(getaddrinfo) *next = (__typeof__(getaddrinfo) *)dlsym(RTLD_NEXT, "getaddrinfo");
  if (!shared || !host || (hints && hints->ai_flags & AI_NUMERICHOST)) return next(host, service, hints, found);
  struct addrinfo numeric = hints ? *hints : (struct addrinfo){0};
  numeric.ai_flags &= ~AI_ADDRCONFIG;
  return next(numeric.ai_family == AF_INET6 ? "::1" : "127.0.0.1", service, &numeric, found);
}

/* Well-known ports of servers that are no SQL database: their clients expect a refusal, not another protocol. */
static int is_other_service(int port) {
  static const uint16_t ports[] = {22, 25, 53, 80, 443, 465, 587, 1025, 4222, 4317, 4318, 5672, 6379, 9092, 9200, 11211, 27017};
  for (size_t at = 0; at < sizeof ports / sizeof *ports; at += 1)
    if (ports[at] == port) return port != shared->port;
  return 0;
}

static int checked_connect(int socket, const void *address, socklen_t length) {
  return (int)syscall(SYS_connect, socket, address, length, CHECKED);
}

static int refuse(void) {
  errno = ECONNREFUSED;
  return -1;
}

/* Tools such as tsx talk to their own child processes through sockets in TMPDIR. */
static int connect_local(int socket, const struct sockaddr_un *address, socklen_t length) {
  struct sockaddr_un named = {0};
  memcpy(&named, address, length < sizeof named ? length : sizeof named - 1);
  const char *path = named.sun_path;
  if (strncmp(path, shared->temporary, strlen(shared->temporary)) == 0) return checked_connect(socket, address, length);
  if (!strstr(path, ".s.PGSQL.") && !strstr(path, "mysql") && !strstr(path, "mariadb")) return refuse();
  memcpy(named.sun_path, shared->socket, PATH_BYTES);
  return checked_connect(socket, &named, sizeof named);
}

/* Notes the servers that the tests start on loopback or on all addresses. No other process has the same address meanwhile. */
int listen(int socket, int backlog) {
  int result = (int)syscall(SYS_listen, socket, backlog), v6_only = 0;
  union {
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
  } own = {0};
  if (result != 0 || !runs_tests() || syscall(SYS_getsockname, socket, &own, &(socklen_t){sizeof own}) != 0) return result;
  volatile uint8_t *flags = &shared->ports[ntohs(own.v4.sin_port)];
  if (own.v4.sin_family == AF_INET) {
    uint32_t address = ntohl(own.v4.sin_addr.s_addr);
    if (address == INADDR_ANY || address == INADDR_LOOPBACK) *flags |= LISTENS_V4;
  } else if (own.v6.sin6_family == AF_INET6) {
    getsockopt(socket, IPPROTO_IPV6, IPV6_V6ONLY, &v6_only, &(socklen_t){sizeof v6_only});
    if (IN6_IS_ADDR_LOOPBACK(&own.v6.sin6_addr)) *flags |= LISTENS_V6;
    if (IN6_IS_ADDR_UNSPECIFIED(&own.v6.sin6_addr)) *flags |= v6_only ? LISTENS_V6 : LISTENS_V4;
  }
  return result;
}

/* Datagrams need no connection. They are dropped, as a network may do. */
static int is_datagram_to_network(const struct sockaddr *to) {
  return shared && to && (to->sa_family == AF_INET || to->sa_family == AF_INET6);
}

ssize_t sendto(int socket, const void *data, size_t size, int flags, __CONST_SOCKADDR_ARG to, socklen_t length) {
  if (is_datagram_to_network(to.__sockaddr__)) return (ssize_t)size;
  return syscall(SYS_sendto, socket, data, size, flags, to.__sockaddr__, length);
}

ssize_t sendmsg(int socket, const struct msghdr *message, int flags) {
  if (!is_datagram_to_network(message->msg_name)) return syscall(SYS_sendmsg, socket, message, flags);
  size_t size = 0;
  for (size_t at = 0; at < message->msg_iovlen; at += 1) size += message->msg_iov[at].iov_len;
  return (ssize_t)size;
}

int sendmmsg(int socket, struct mmsghdr *messages, unsigned count, int flags) {
  unsigned sent = 0;
  for (ssize_t size; sent < count && (size = sendmsg(socket, &messages[sent].msg_hdr, flags)) >= 0; sent += 1)
    messages[sent].msg_len = (unsigned)size;
  return sent > 0 || count == 0 ? (int)sent : -1;
}

/* Test runners start a worker for each processor, and the state before a request is only known if one runs at a time. */
int sched_getaffinity(pid_t process, size_t size, cpu_set_t *set) {
  memset(set, 0, size);
  if (syscall(SYS_sched_getaffinity, process, size, set) < 0) return -1;
  for (size_t at = 0, found = 0; runs_tests() && at < 8 * size; at += 1)
    if (CPU_ISSET_S(at, size, set) && found++ > 0) CPU_CLR_S(at, size, set);
  return 0;
}

/* The port on loopback that a connection to this port leads to; 0: it is refused. */
static int destination_of(int port) {
  if (!runs_tests()) return is_other_service(port) ? 0 : shared->port;
  return shared->ports[port] & (LISTENS_V4 | LISTENS_V6) ? port : shared->routes[port];
}

/* For a server that listens only on ::1, since every name resolves to 127.0.0.1. Returns whether the socket is one of IPv6 now. */
static int make_v6(int socket) {
  int other = (int)syscall(SYS_socket, AF_INET6, SOCK_STREAM | (fcntl(socket, F_GETFL) & O_NONBLOCK), 0);
  if (other < 0) return 0;
  int done = dup3(other, socket, O_CLOEXEC) >= 0;
  close(other);
  return done;
}

int connect(int socket, __CONST_SOCKADDR_ARG given, socklen_t length) {
  const struct sockaddr *address = given.__sockaddr__;
  /* A process that has lost the shared file is left to the kernel's rules. */
  if (!shared) return (int)syscall(SYS_connect, socket, address, length, 0);
  if (address->sa_family == AF_UNIX) return connect_local(socket, given.__sockaddr_un__, length);
  int type = 0;
  getsockopt(socket, SOL_SOCKET, SO_TYPE, &type, &(socklen_t){sizeof type});
  if (type != SOCK_STREAM || (address->sa_family != AF_INET && address->sa_family != AF_INET6)) return refuse();
  int port = ntohs(given.__sockaddr_in__->sin_port);
  uint16_t gateway = htons((uint16_t)destination_of(port));
  if (gateway == 0) {
    shared->ports[port] |= WAS_REFUSED;
    shared->refused_port = port;
    return refuse();
  }
  if (runs_tests() && (shared->ports[port] & (LISTENS_V4 | LISTENS_V6)) == LISTENS_V6) {
    struct sockaddr_in6 own = {.sin6_family = AF_INET6, .sin6_port = gateway, .sin6_addr = IN6ADDR_LOOPBACK_INIT};
    return address->sa_family == AF_INET6 || make_v6(socket) ? checked_connect(socket, &own, sizeof own) : refuse();
  }
  struct sockaddr_in v4 = {.sin_family = AF_INET, .sin_port = gateway, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  struct sockaddr_in6 v6 = {.sin6_family = AF_INET6, .sin6_port = gateway, .sin6_addr = {{{[10] = 255, 255, 127, 0, 0, 1}}}};
  return address->sa_family == AF_INET ? checked_connect(socket, &v4, sizeof v4) : checked_connect(socket, &v6, sizeof v6);
}
