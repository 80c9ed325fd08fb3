/* The runtime of a real server that is a node: its threads run one at a time on a virtual clock, and its TCP sockets lead into the
   simulated network. It is preloaded before machine-clock.c. This header has what its files share. */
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

/* The function of the C library that has this name. */
#define REAL(name) \
  ({ \
    static __typeof__(name) *real; \
    if (!real) real = (__typeof__(name) *)dlsym(RTLD_NEXT, #name); \
    real; \
  })

/* A system call that needs no library: an allocator calls mmap before dlsym can be used. */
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

#define NEVER INT64_MAX

/* A message between the server and the simulator; see server-rounds.ts. */
struct frame {
  enum { CONNECT, DATA, END, CLOSE, IDLE, LISTEN, CONNECTED } kind;
  int connection;
  int64_t value;
};
#define MAX_DATA 65536

#pragma GCC visibility push(hidden)

/* clock.c. Times are microseconds since 1970. */
int64_t micros(const struct timespec *time);
int64_t after(int64_t span);
void startClock(void);
int advanceTo(int64_t time);
void catchUp(void);
extern int hasBeenIdle;

/* threads.c */
int isScheduled(void);
int await(const void *awaited, int64_t due);
int awaitFiles(struct pollfd *files, nfds_t count, int64_t due);
int wake(const void *awaited, int max);
void preempt(void);
/* Whether the server busy-waits in places, as LOCKSTEP_SPINS says. */
extern int spins;

/* simulator.c */
_Noreturn void die(const char *why);
void sendFrame(struct frame frame, const void *data);
struct frame receiveFrame(void *data);

/* sockets.c */
int forwardOutput(void);
void receiveInput(void);
int isSocket(int file);
void closeSocket(int file);
void forgetSockets(void);

/* names.c. Addresses are in host byte order. */
uint32_t ownAddress(void);

#pragma GCC visibility pop
