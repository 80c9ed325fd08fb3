/*
 * The shared declarations of the server runtime, a library that makes a real multithreaded server a node
 * of the simulation. The server's threads run one at a time on a virtual clock, and its TCP sockets lead
 * into the simulated network. The library is preloaded before machine-clock.c.
 *
 * Invariants:
 * - Only one of the server's threads runs at a time, so the runtime's state needs no locks.
 * - The server runs in rounds. Each frame from the simulator starts a round, and the server's IDLE frame
 *   ends it.
 * - The functions and variables that are declared here are hidden from the server.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/*
 * Evaluates to the function that the runtime overrides: the next one with this name in the library search
 * order.
 */
#define REAL(name) \
  ({ \
    static __typeof__(name) *real; \
    if (!real) real = (__typeof__(name) *)dlsym(RTLD_NEXT, #name); \
    real; \
  })

/*
 * Makes a system call without the C library. On failure, it sets errno and returns -1. REAL cannot serve
 * here, because a memory allocator calls mmap before dlsym is usable.
 */
#define CALL(...) CALL_(__VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define CALL_(n, a, b, c, d, e, f, ...) systemCall(n, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))

static inline long systemCall(long number, long a, long b, long c, long d, long e, long f) {
#ifdef __x86_64__
  register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
  long result;
  __asm__ volatile("syscall" : "=a"(result) : "a"(number), "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9) : "rcx", "r11", "memory");
#else
  register long x8 __asm__("x8") = number, x0 __asm__("x0") = a, x1 __asm__("x1") = b, x2 __asm__("x2") = c;
  register long x3 __asm__("x3") = d, x4 __asm__("x4") = e, x5 __asm__("x5") = f;
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5) : "memory");
  long result = x0;
#endif
  return result < 0 && result > -4096 ? (errno = (int)-result, -1) : result;
}

/* The deadline of a wait that has no timeout. */
#define NEVER INT64_MAX

/*
 * The header of a message between the server and the simulator. The layout must match server-rounds.ts.
 * The meaning of `value` depends on the kind:
 * - CONNECT: an IPv4 address, shifted left by 16 bits, and a port.
 * - DATA: the number of bytes that follow the header, at most MAX_DATA.
 * - IDLE, from the server: the time of its next timer, or -1 if it has none.
 * - LISTEN: the port.
 * - CONNECTED: the errno of the connection attempt, or 0 for success.
 * - OPTION: an `enum option`, shifted left by 32 bits, and its value.
 *
 * END means that the sender has finished writing, and CLOSE that it has closed the connection.
 */
struct frame {
  enum { CONNECT, DATA, END, CLOSE, IDLE, LISTEN, CONNECTED, OPTION } kind;
  int connection;
  int64_t value;
};
#define MAX_DATA 65536

/* The socket options by which the simulated TCP detects a dead peer, with the units of tcp(7). */
enum option { KEEP_ALIVE, KEEP_IDLE, KEEP_INTERVAL, KEEP_COUNT, USER_TIMEOUT, OPTIONS };

#pragma GCC visibility push(hidden)

/* Defined in clock.c. Times are in microseconds since the Unix epoch. */
int64_t micros(const struct timespec *time);
int64_t after(int64_t span);
void startClock(void);
int advanceTo(int64_t time);
void catchUp(void);
/* Whether the server has become idle at least once, which marks the end of its startup. */
extern int hasBeenIdle;

/* Defined in threads.c. */
int isScheduled(void);
int await(const void *awaited, int64_t due);
int awaitFiles(struct pollfd *files, nfds_t count, int64_t due);
int wake(const void *awaited, int max);
void preempt(void);
/* Whether LOCKSTEP_SPINS is set, which declares that the server busy-waits in some places. */
extern int spins;

/* Defined in waits.c. */
int pollFor(struct pollfd *files, nfds_t count, int64_t span);

/* Defined in simulator.c. */
_Noreturn void die(const char *why);
void sendFrame(struct frame frame, const void *data);
struct frame receiveFrame(void *data);

/* Defined in sockets.c. */
int forwardOutput(void);
void receiveInput(void);
int isSocket(int file);
int64_t timeoutOf(int file, short event);
void closeSocket(int file);
void forgetSockets(void);

/* Defined in names.c. Addresses are in host byte order. */
uint32_t ownAddress(void);

#pragma GCC visibility pop
