/* Gives a real server the clock and the random numbers of its simulated machine. It is preloaded, and LOCKSTEP_MACHINE names the
   file that it shares with the simulator. Nothing is linked to it, so it works beside any C library. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/* The digest of this file: a test compares it. */
__attribute__((used)) static const char source[] = SOURCE;

#define PROCESSES 4096

/* machine-file.ts writes the same. */
static volatile struct {
  int64_t now; /* microseconds since 1970 */
  uint64_t random;
  int64_t others[2 + 8 * PROCESSES]; /* see server-processes.c */
  uint64_t seeds[PROCESSES]; /* by process number; 0: none */
} *machine;

__attribute__((constructor)) static void begin(void) {
  const char *path = getenv("LOCKSTEP_MACHINE");
  int file = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  void *at = mmap(NULL, sizeof *machine, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (at != MAP_FAILED) machine = at;
  close(file);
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

/* SplitMix64. Processes work at the same time, so each has its own sequence: from its seed, or else from the machine's and its number. */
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

/* Those of OpenSSL, which PostgreSQL asks. Its own would first set up all its ciphers, in each process. */
int RAND_bytes(unsigned char *out, int size) { return getrandom(out, (size_t)size, 0) == size; }
int RAND_status(void) { return 1; }
int RAND_poll(void) { return 1; }

/* libuuid, which the extension uuid-ossp calls, mixes in the parent's process id, the MAC address and a file of the real machine. */
static void set_version(unsigned char *uuid, int version) {
  uuid[6] = (unsigned char)((uuid[6] & 0x0f) | version << 4);
  uuid[8] = (uuid[8] & 0x3f) | 0x80;
}

void uuid_generate_random(unsigned char *uuid) {
  getrandom(uuid, 16, 0);
  set_version(uuid, 4);
}

/* RFC 9562, version 1: 100 ns intervals since 1582, with a random clock sequence and node. */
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
