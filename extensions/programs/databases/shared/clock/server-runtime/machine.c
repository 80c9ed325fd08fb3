/*
 * Hides the real machine from the server: its CPUs, MAC address, memory layout, disk, system files and
 * sources of randomness. The server could otherwise pass these details on to its clients or peers.
 *
 * Invariant: each value that is replaced here is either constant or determined by the run, so it is the
 * same on every real machine.
 */
#include "runtime.h"
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

/* The server sees a single CPU. */

int get_nprocs(void) { return 1; }
int sched_getcpu(void) { return 0; }
long sysconf(int name) { return name == _SC_NPROCESSORS_ONLN || name == _SC_NPROCESSORS_CONF ? 1 : REAL(sysconf)(name); }

int sched_getaffinity(pid_t process, size_t size, cpu_set_t *processors) {
  memset(processors, 0, size);
  CPU_SET_S(0, size, processors);
  return (void)process, 0;
}

/* Hides the MAC address, which MariaDB's UUID() would otherwise contain. */
int ioctl(int file, unsigned long request, ...) {
  va_list list;
  va_start(list, request);
  void *argument = va_arg(list, void *);
  va_end(list);
  return request == SIOCGIFHWADDR ? (errno = ENODEV, -1) : (int)CALL(SYS_ioctl, file, request, argument);
}

/*
 * Anonymous mappings are requested at reproducible, aligned addresses, because a memory allocator's
 * statistics depend on the alignment of its mappings.
 */

#define MAPPING_ALIGNMENT (2UL << 20)

void *mmap(void *address, size_t size, int protection, int flags, int file, off_t offset) {
  static uintptr_t unused = 1UL << 44;
  if (!address && flags & MAP_ANONYMOUS) {
    address = (void *)unused;
    unused += (size / MAPPING_ALIGNMENT + 1) * MAPPING_ALIGNMENT;
  }
  return (void *)CALL(SYS_mmap, address, size, protection, flags, file, offset);
}
__attribute__((alias("mmap"))) void *mmap64(void *, size_t, int, int, int, off64_t);

/*
 * The disk has 64 GiB, of which half are free. Syncing does nothing: a simulated crash kills only the
 * process, so all written data survives.
 */

int statvfs(const char *path, struct statvfs *out) {
  *out = (struct statvfs){.f_bsize = 4096, .f_frsize = 4096, .f_blocks = 16 << 20, .f_bfree = 8 << 20, .f_bavail = 8 << 20};
  return (void)path, 0;
}
int statvfs64(const char *path, struct statvfs64 *out) { return statvfs(path, (struct statvfs *)out); }

int fsync(int file) { return (void)file, 0; }
int fdatasync(int file) { return (void)file, 0; }

/*
 * All file timestamps are the start of the run, in seconds since the Unix epoch. The kernel takes them
 * from the real clock, and MariaDB reports them for its tables.
 */

#define START_OF_RUN 1767268800

static int withFixedTimes(long result, struct stat64 *out) {
  if (result == 0) out->st_atim = out->st_mtim = out->st_ctim = (struct timespec){START_OF_RUN, 0};
  return (int)result;
}

int stat64(const char *path, struct stat64 *out) { return withFixedTimes(CALL(SYS_newfstatat, AT_FDCWD, path, out, 0), out); }
int fstat64(int file, struct stat64 *out) { return withFixedTimes(CALL(SYS_fstat, file, out), out); }
/* The names of stat64 and fstat64 in a server that was built for a glibc older than 2.33. */
int __xstat64(int version, const char *path, struct stat64 *out) { return (void)version, stat64(path, out); }
int __fxstat64(int version, int file, struct stat64 *out) { return (void)version, fstat64(file, out); }

/*
 * Returns a constant alias of the working directory if LOCKSTEP_HOST is set. Such a server runs in its
 * data folder, whose real path differs in every run.
 */
char *getcwd(char *path, size_t size) {
  static const char alias[] = "/proc/self/cwd";
  if (!getenv("LOCKSTEP_HOST")) return REAL(getcwd)(path, size);
  if (!path) return strdup(alias);
  return size < sizeof alias ? (errno = ERANGE, NULL) : memcpy(path, alias, sizeof alias);
}
char *__getcwd_chk(char *path, size_t size, size_t room) { return (void)room, getcwd(path, size); }

/*
 * The simulated contents of files that describe the real machine, as pairs of a path prefix and a content.
 * The first matching prefix applies, and NULL selects the real file. The contents can affect a server's
 * timers: MongoDB's depend on the mount table.
 */
static const char *const FILES[][2] = {
  {"/proc/self/cwd", NULL},
  {"/proc/self/exe", NULL},
  {"/proc/self/fd/", NULL},
  {"/proc/sys/", NULL},
  {"/proc/cpuinfo", "processor\t: 0\nphysical id\t: 0\ncore id\t\t: 0\n\n"},
  {"/proc/meminfo", "MemTotal:        8388608 kB\n"},
  {"/proc/", ""},
  {"/etc/resolv.conf", ""},
  {"/etc/hosts", "127.0.0.1 localhost\n"},
  /* Without this file, Abseil measures the CPU's frequency. */
  {"/sys/devices/system/cpu/cpu0/tsc_freq_khz", "1000000\n"},
};

/*
 * For each descriptor, whether it is an open random device. Reading one returns the simulated machine's
 * random numbers.
 */
static char isRandom[4096];

static int isRandomDevice(const char *path) { return strcmp(path, "/dev/urandom") == 0 || strcmp(path, "/dev/random") == 0; }

/*
 * Returns a descriptor of an in-memory file with the simulated content of `path`, or -1 if the path is not
 * simulated.
 */
static int openSimulated(const char *path) {
  for (size_t at = 0; at < sizeof FILES / sizeof *FILES; at += 1) {
    if (strncmp(path, FILES[at][0], strlen(FILES[at][0])) != 0) continue;
    if (!FILES[at][1]) break;
    int file = (int)CALL(SYS_memfd_create, "simulated", 0);
    CALL(SYS_pwrite64, file, FILES[at][1], strlen(FILES[at][1]), 0);
    return file;
  }
  return -1;
}

int open(const char *path, int flags, ...) {
  va_list list;
  va_start(list, flags);
  int mode = va_arg(list, int), file = openSimulated(path);
  va_end(list);
  if (file < 0) file = (int)CALL(SYS_openat, AT_FDCWD, path, flags, mode);
  if ((unsigned)file < sizeof isRandom) isRandom[file] = (char)isRandomDevice(path);
  return file;
}
__attribute__((alias("open"))) int open64(const char *, int, ...);
int __open_2(const char *path, int flags) { return open(path, flags, 0); }

ssize_t read(int file, void *into, size_t size) {
  if ((unsigned)file < sizeof isRandom && isRandom[file]) return getrandom(into, size, 0);
  return isSocket(file) ? recv(file, into, size, 0) : CALL(SYS_read, file, into, size);
}

int close(int file) {
  if ((unsigned)file < sizeof isRandom) isRandom[file] = 0;
  closeSocket(file);
  return (int)CALL(SYS_close, file);
}

static ssize_t readRandom(void *cookie, char *into, size_t size) { return (void)cookie, getrandom(into, size, 0); }

FILE *fopen(const char *path, const char *mode) {
  if (isRandomDevice(path)) return fopencookie(NULL, "r", (cookie_io_functions_t){.read = readRandom});
  int file = openSimulated(path);
  return file < 0 ? REAL(fopen)(path, mode) : fdopen(file, "r");
}
__attribute__((alias("fopen"))) FILE *fopen64(const char *, const char *);

/* Other sources of random numbers. */

void arc4random_buf(void *into, size_t size) {
  if (getrandom(into, size, 0) < 0) die("no random numbers\n");
}

uint32_t arc4random(void) {
  uint32_t value;
  arc4random_buf(&value, sizeof value);
  return value;
}

uint32_t arc4random_uniform(uint32_t limit) { return limit < 2 ? 0 : arc4random() % limit; }

/* Replaces std::random_device::_M_getval(), which would use the CPU's random number instruction. */
unsigned _ZNSt13random_device9_M_getvalEv(void *device) { return (void)device, arc4random(); }
