/*
 * Gives a real server the clock and the random numbers of its simulated machine. The library is loaded
 * with LD_PRELOAD. LOCKSTEP_MACHINE names the machine file, which the server shares with the simulator.
 *
 * Invariants:
 * - Only the simulator advances the time. All clocks show this time, except the CPU-time clocks.
 * - A process's random numbers depend only on its pid and on the seeds in the machine file.
 * - Without a machine file, time and random numbers come from the kernel.
 * - The library is not linked against a C library, so it works with the one that the server uses.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/* The digest of the source, which compile.ts defines. A test uses it to detect an outdated binary. */
__attribute__((used)) static const char source[] = SOURCE;

#define PROCESSES 4096

/* The memory-mapped machine file, or NULL if there is none. The layout must match machine-file.ts. */
static volatile struct {
  /* The virtual time, in microseconds since the Unix epoch. */
  int64_t now;
  /* The machine's random seed. */
  uint64_t random;
  /* Fields that this library does not use. They are described in server-processes.c. */
  int64_t others[2 + 8 * PROCESSES];
  /* The random seed of each process, indexed by pid, or 0 if the process has no seed of its own. */
  uint64_t seeds[PROCESSES];
  /* Set to 1 by this library, so that the simulator knows that it has been loaded. */
  int64_t isLoaded;
} *machine;

/* Maps the machine file when the library is loaded. */
__attribute__((constructor)) static void begin(void) {
  const char *path = getenv("LOCKSTEP_MACHINE");
  int file = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  void *at = mmap(NULL, sizeof *machine, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (at == MAP_FAILED) return;
  machine = at;
  machine->isLoaded = 1;
}

int clock_gettime(clockid_t clock, struct timespec *out) {
  if (!machine || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID)
    return (int)syscall(SYS_clock_gettime, clock, out);
  out->tv_sec = machine->now / 1000000;
  out->tv_nsec = machine->now % 1000000 * 1000;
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

/*
 * Returns the process's next random number, using SplitMix64. Processes run concurrently, so each has its
 * own sequence. It starts from the process's seed or, if there is none, from the machine's seed combined
 * with the pid. The sequence restarts when the seed changes, and after a fork.
 */
static uint64_t next(void) {
  static uint64_t begun, last;
  static pid_t self;
  pid_t pid = getpid();
  uint64_t seed = pid < PROCESSES ? machine->seeds[pid] : 0;
  if (seed == 0) seed = machine->random ^ (uint64_t)pid << 48;
  if (begun != seed || self != pid) {
    begun = last = seed;
    self = pid;
  }
  uint64_t mixed = (last += 0x9e3779b97f4a7c15u);
  mixed = (mixed ^ (mixed >> 30)) * 0xbf58476d1ce4e5b9u;
  mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111ebu;
  return mixed ^ (mixed >> 31);
}

ssize_t getrandom(void *out, size_t size, unsigned flags) {
  if (!machine) return syscall(SYS_getrandom, out, size, flags);
  uint64_t value = 0;
  for (size_t at = 0; at < size; at += 1) {
    value = at % 8 ? value >> 8 : next();
    ((volatile unsigned char *)out)[at] = (unsigned char)value;
  }
  return (ssize_t)size;
}

int getentropy(void *out, size_t size) { return getrandom(out, size, 0) == (ssize_t)size ? 0 : -1; }

/*
 * Replacements for OpenSSL's random functions, which PostgreSQL calls. The originals would first
 * initialise all of OpenSSL's ciphers, in every process.
 */
int RAND_bytes(unsigned char *out, int size) { return getrandom(out, (size_t)size, 0) == size; }
int RAND_status(void) { return 1; }
int RAND_poll(void) { return 1; }

/*
 * The functions below replace libuuid, which PostgreSQL's extension uuid-ossp calls. The original mixes in
 * the parent's pid, the MAC address and a file of the real machine.
 */
/* Sets the version and variant bits of a UUID. */
static void set_version(unsigned char *uuid, int version) {
  uuid[6] = (unsigned char)((uuid[6] & 0x0f) | version << 4);
  uuid[8] = (uuid[8] & 0x3f) | 0x80;
}

void uuid_generate_random(unsigned char *uuid) {
  getrandom(uuid, 16, 0);
  set_version(uuid, 4);
}

/*
 * Generates a version 1 UUID (RFC 9562). Its timestamp counts intervals of 100 ns since 1582, and its
 * clock sequence and node are random.
 */
void uuid_generate_time(unsigned char *uuid) {
  static const int shifts[] = {24, 16, 8, 0, 40, 32, 56, 48};
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  uint64_t intervals = ((uint64_t)now.tv_sec + 12219292800u) * 10000000 + (uint64_t)now.tv_nsec / 100;
  getrandom(uuid + 8, 8, 0);
  for (int at = 0; at < 8; at += 1) uuid[at] = (unsigned char)(intervals >> shifts[at]);
  uuid[10] |= 1;
  set_version(uuid, 1);
}
