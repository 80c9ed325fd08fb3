/*
 * Confines a migration command or a test command. The library is preloaded into the command and all
 * processes that it starts. LOCKSTEP_MIGRATION names the file that they share with Lockstep.
 *
 * Invariants:
 * - A migration's database connections go to the gateway of Lockstep's temporary database, whatever
 *   address they name. The usual ports of Redis, MongoDB and SMTP have gateways of their own.
 * - A migration sees the same time of day and the same random numbers each time it runs.
 * - A test command is confined too, but keeps the real clock and random numbers, and can reach the servers
 *   that it starts itself.
 * - Code that bypasses the library, such as a statically linked tool, reaches at most the gateways' TCP ports.
 * - Every TCP connection that the library allows goes to the loopback interface.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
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

/* The digest of the source, which compile.ts defines. A test uses it to detect an outdated binary. */
__attribute__((used)) static const char source[] = SOURCE;

#define PATH_BYTES sizeof(((struct sockaddr_un *)0)->sun_path)
#define PORTS 65536

/* The memory-mapped shared file, or NULL if there is none. The layout must match migration/sandbox.ts. */
static struct {
  /* The time of day that a migration sees, in microseconds since the Unix epoch. */
  volatile int64_t now;
  /* The gateway's TCP port on 127.0.0.1. */
  int32_t port;
  int32_t use_landlock;
  /*
   * The confinement in effect, set by this library. 0: not yet set. 1: Landlock and seccomp. 2: seccomp alone.
   * 3: seccomp is not available.
   */
  int32_t confinement;
  /* The port of the most recently refused connection, set by this library. */
  int32_t refused_port;
  /* The path of the gateway's Unix socket. */
  char socket[PATH_BYTES];
  /* The command's TMPDIR, with a trailing slash. */
  char temporary[PATH_BYTES];
  /* Whether the command is a test command. The table of ports matters only in that case. */
  int32_t runs_tests;
  /* For each port, the flags LISTENS_V4, LISTENS_V6 and WAS_REFUSED, set by this library. */
  volatile uint8_t ports[PORTS];
  /*
   * For each port, the port on 127.0.0.1 of the gateway to which its connections go, or 0 if there is
   * none.
   */
  uint16_t routes[PORTS];
} *shared;

enum { LISTENS_V4 = 1, LISTENS_V6 = 2, WAS_REFUSED = 4 };

static int runs_tests(void) { return shared && shared->runs_tests; }
/*
 * Returns whether the time of day and the random numbers are deterministic, which is the case for a
 * migration.
 */
static int is_repeatable(void) { return shared && !shared->runs_tests; }

/*
 * Restricts TCP connections to the gateways' ports with Landlock (Linux 6.7 or later), and returns whether
 * that succeeded. The kernel has to enforce this, because statically linked programs ignore preloaded
 * libraries.
 */
static int confine_by_landlock(void) {
  enum { CREATE_RULESET = 444, ADD_RULE, RESTRICT_SELF, RULE_NET_PORT = 2, CONNECT_TCP = 2 };
  uint64_t handled[2] = {0, CONNECT_TCP}, rule[2] = {CONNECT_TCP, (uint64_t)shared->port};
  int rules = (int)syscall(CREATE_RULESET, handled, sizeof handled, 0);
  if (rules < 0) return 0;
  int done = syscall(ADD_RULE, rules, RULE_NET_PORT, rule, 0) == 0;
  for (int port = 0; done && port < PORTS; port += 1)
    if ((rule[1] = shared->routes[port]) != 0) done = syscall(ADD_RULE, rules, RULE_NET_PORT, rule, 0) == 0;
  done = done && syscall(RESTRICT_SELF, rules, 0) == 0;
  close(rules);
  return done;
}

/*
 * A marker that this library passes as the unused fourth argument of socket and connect, for the seccomp
 * filter to recognise.
 */
#define CHECKED 0x10c857e9

#ifdef __x86_64__
#define OWN_ARCHITECTURE AUDIT_ARCH_X86_64
#else
#define OWN_ARCHITECTURE AUDIT_ARCH_AARCH64
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define DENY BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EACCES)
/* Takes the next `count` steps only if the loaded value passes the test, or only if it does not. */
#define IF(test, value, count) BPF_JUMP(BPF_JMP | test | BPF_K, value, 0, count)
#define UNLESS(test, value, count) BPF_JUMP(BPF_JMP | test | BPF_K, value, count, 0)
/* Leaves the type of a socket without its flags. */
#define LOAD_TYPE LOAD(args[1]), BPF_STMT(BPF_ALU | BPF_AND | BPF_K, 0xf)
/* Sending with MSG_FASTOPEN connects without a call of connect. */
#define DENY_FAST_OPEN(call, flags) IF(BPF_JEQ, call, 4), LOAD(args[flags]), IF(BPF_JSET, MSG_FASTOPEN, 1), DENY, ALLOW

/*
 * Installs a seccomp filter for the code that bypasses this library, and returns whether that succeeded.
 * Landlock restricts only TCP, so under it such code may create no other socket. Without Landlock, such code
 * may also listen on a Unix socket, but it cannot connect at all.
 */
static int confine_by_seccomp(int has_landlock) {
  struct sock_filter steps[] = {
      /* The system calls of other architectures have other numbers, and io_uring makes none. */
      LOAD(arch), UNLESS(BPF_JEQ, OWN_ARCHITECTURE, 1), DENY,
      LOAD(nr), IF(BPF_JGE, 0x40000000, 1), DENY,
      IF(BPF_JEQ, SYS_io_uring_setup, 1), DENY,

      DENY_FAST_OPEN(SYS_sendto, 3), DENY_FAST_OPEN(SYS_sendmsg, 2), DENY_FAST_OPEN(SYS_sendmmsg, 3),

      IF(BPF_JEQ, SYS_connect, 4),
        LOAD(args[3]), UNLESS(BPF_JEQ, CHECKED, 1),
          BPF_STMT(BPF_RET | BPF_K, has_landlock ? SECCOMP_RET_ALLOW : SECCOMP_RET_ERRNO | EACCES),
        ALLOW,

      /* One of a pair of datagram sockets can send to any path. */
      IF(BPF_JEQ, SYS_socketpair, 6),
        LOAD_TYPE, BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SOCK_STREAM, 2, 0), UNLESS(BPF_JEQ, SOCK_SEQPACKET, 1), DENY,
        ALLOW,

      UNLESS(BPF_JEQ, SYS_socket, 1), ALLOW,
      LOAD(args[3]), IF(BPF_JEQ, CHECKED, 1), ALLOW,
      /* The C library lists the network interfaces through netlink. */
      LOAD(args[0]), IF(BPF_JEQ, AF_NETLINK, 1), ALLOW,
      LOAD_TYPE, UNLESS(BPF_JEQ, SOCK_STREAM, 1), DENY,
      LOAD(args[2]), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, 0, 2, 0), UNLESS(BPF_JEQ, IPPROTO_TCP, 1), DENY,
      LOAD(args[0]), IF(BPF_JEQ, AF_INET, 1), ALLOW,
      IF(BPF_JEQ, AF_INET6, 1), ALLOW,
      UNLESS(BPF_JEQ, AF_UNIX, 1), DENY,
      BPF_STMT(BPF_RET | BPF_K, has_landlock ? SECCOMP_RET_ERRNO | EACCES : SECCOMP_RET_ALLOW),
  };
  struct sock_fprog filter = {sizeof steps / sizeof *steps, steps};
  return syscall(SYS_prctl, PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter, 0, 0) == 0;
}

/* Creates a socket with the marker. What is done with it passes the functions of this library. */
int socket(int family, int type, int protocol) {
  return (int)syscall(SYS_socket, family, type, protocol, shared ? CHECKED : 0);
}

/*
 * Returns the next random number, using SplitMix64. The sequence is reseeded from the clock whenever that
 * advances, so that consecutive commands do not generate the same UUIDs.
 */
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

/*
 * An OpenSSL RAND_METHOD that uses getrandom above. Node exports the symbols of its OpenSSL, whose
 * generator serves node:crypto and seeds Math.random.
 */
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

/*
 * Adds LOCKSTEP_NODE_OPTIONS to NODE_OPTIONS if it is missing there. Scripts often overwrite NODE_OPTIONS,
 * which would remove the option that loads the recorder.
 */
static void keep_node_options(void) {
  const char *needed = getenv("LOCKSTEP_NODE_OPTIONS"), *given = getenv("NODE_OPTIONS");
  char *both;
  if (!needed || (given && strstr(given, needed))) return;
  if (asprintf(&both, "%s %s", needed, given ? given : "") > 0) setenv("NODE_OPTIONS", both, 1);
}

/* Maps the shared file and confines the process, when the library is loaded. */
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
  /* Only the first process installs the confinement. Its descendants inherit it. */
  if (shared->confinement) return;
  syscall(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  int has_landlock = shared->use_landlock && confine_by_landlock();
  shared->confinement = !confine_by_seccomp(has_landlock) ? 3 : has_landlock ? 1 : 2;
}

/*
 * A process's clock advances by one second after this many reads, so that a busy wait for a later time
 * ends.
 */
#define READS_PER_SECOND 1000000

/* Replaces only the time of day. Timers and timeouts follow the real monotonic clock. */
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

/* Resolves every host name to the loopback address, without a DNS query. */
int getaddrinfo(const char *restrict host, const char *restrict service, const struct addrinfo *restrict hints,
                struct addrinfo **restrict found) {
  __typeof__(getaddrinfo) *next = (__typeof__(getaddrinfo) *)dlsym(RTLD_NEXT, "getaddrinfo");
  if (!shared || !host || (hints && hints->ai_flags & AI_NUMERICHOST)) return next(host, service, hints, found);
  struct addrinfo numeric = hints ? *hints : (struct addrinfo){0};
  numeric.ai_flags &= ~AI_ADDRCONFIG;
  return next(numeric.ai_family == AF_INET6 ? "::1" : "127.0.0.1", service, &numeric, found);
}

/*
 * Returns whether a port is the well-known port of a service other than an SQL database. Connections to it
 * are refused, because its clients can handle a refusal, but not a reply in another protocol.
 */
static int is_other_service(int port) {
  static const uint16_t ports[] = {22, 25, 53, 80, 443, 465, 587, 1025, 4222, 4317, 4318, 5672, 6379, 9092, 9200, 11211, 27017};
  for (size_t at = 0; at < sizeof ports / sizeof *ports; at += 1)
    if (ports[at] == port) return port != shared->port;
  return 0;
}

/* Connects with the marker that the seccomp filter requires. */
static int checked_connect(int socket, const void *address, socklen_t length) {
  return (int)syscall(SYS_connect, socket, address, length, CHECKED);
}

static int is_temporary(const char *path) {
  return strncmp(path, shared->temporary, strlen(shared->temporary)) == 0;
}

static int refuse(void) {
  errno = ECONNREFUSED;
  return -1;
}

/*
 * Connects to a Unix socket. Sockets in TMPDIR are allowed, because tools such as tsx communicate with
 * their child processes through them. Sockets of PostgreSQL, MySQL and MariaDB are redirected to the
 * gateway. All others are refused.
 */
static int connect_local(int socket, const struct sockaddr_un *address, socklen_t length) {
  struct sockaddr_un named = {0};
  memcpy(&named, address, length < sizeof named ? length : sizeof named - 1);
  const char *path = named.sun_path;
  if (is_temporary(path)) return checked_connect(socket, address, length);
  if (!strstr(path, ".s.PGSQL.") && !strstr(path, "mysql") && !strstr(path, "mariadb")) return refuse();
  memcpy(named.sun_path, shared->socket, PATH_BYTES);
  return checked_connect(socket, &named, sizeof named);
}

/*
 * Records the ports on which a test command listens, on loopback or on all addresses, so that it may
 * connect to them. No other process can have the same address while the socket is listening.
 */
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

/*
 * Returns whether a message is addressed to anything but the kernel or a Unix socket in TMPDIR. Datagrams
 * bypass connect, so the send functions below drop them silently, as a network may.
 */
static int is_datagram_to_outside(const struct sockaddr *to) {
  if (!shared || !to || to->sa_family == AF_NETLINK) return 0;
  return to->sa_family != AF_UNIX || !is_temporary(((const struct sockaddr_un *)to)->sun_path);
}

ssize_t sendto(int socket, const void *data, size_t size, int flags, __CONST_SOCKADDR_ARG to, socklen_t length) {
  if (is_datagram_to_outside(to.__sockaddr__)) return (ssize_t)size;
  return syscall(SYS_sendto, socket, data, size, flags, to.__sockaddr__, length);
}

ssize_t sendmsg(int socket, const struct msghdr *message, int flags) {
  if (!is_datagram_to_outside(message->msg_name)) return syscall(SYS_sendmsg, socket, message, flags);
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

/*
 * Reports a single CPU to a test command. Test runners start one worker per CPU, and the state before a
 * request is known only if one worker runs at a time.
 */
int sched_getaffinity(pid_t process, size_t size, cpu_set_t *set) {
  memset(set, 0, size);
  if (syscall(SYS_sched_getaffinity, process, size, set) < 0) return -1;
  for (size_t at = 0, found = 0; runs_tests() && at < 8 * size; at += 1)
    if (CPU_ISSET_S(at, size, set) && found++ > 0) CPU_CLR_S(at, size, set);
  return 0;
}

/*
 * Returns the loopback port to which a connection to `port` is redirected, or 0 if the connection is
 * refused.
 */
static int destination_of(int port) {
  if (!runs_tests()) return shared->routes[port] ? shared->routes[port] : is_other_service(port) ? 0 : shared->port;
  return shared->ports[port] & (LISTENS_V4 | LISTENS_V6) ? port : shared->routes[port];
}

/*
 * Replaces a socket with an IPv6 socket under the same descriptor, and returns whether that succeeded.
 * This is needed to reach a server that listens only on ::1, because host names resolve to 127.0.0.1.
 */
static int make_v6(int socket) {
  int other = (int)syscall(SYS_socket, AF_INET6, SOCK_STREAM | (fcntl(socket, F_GETFL) & O_NONBLOCK), 0);
  if (other < 0) return 0;
  int done = dup3(other, socket, O_CLOEXEC) >= 0;
  close(other);
  return done;
}

/* Redirects a connection to a gateway or to one of the tests' own servers, or refuses it. */
int connect(int socket, __CONST_SOCKADDR_ARG given, socklen_t length) {
  const struct sockaddr *address = given.__sockaddr__;
  /* A process that could not map the shared file is restricted only by Landlock or seccomp. */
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
