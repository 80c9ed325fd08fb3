/*
 * Opens a throwaway view, and starts commands in it. Node cannot do that itself, because a process with threads may
 * not change its user namespace. The program uses no C library, so that one build runs on every distribution.
 *
 *   launcher open UID_MAP GID_MAP STEP... -- PROGRAM ARGUMENT...
 *     Creates the namespaces, prints the id of their first process, takes the steps of `plan.ts`, and runs the program.
 *     The view ends with that program, and the kernel then kills all its other processes.
 *
 *   launcher enter PID FOLDER PROGRAM ARGUMENT...
 *     Runs a program in the view of that process, and ends as the program does.
 *
 * Invariant: if a call fails on which the isolation depends, no program runs.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/mount.h>
#include <linux/prctl.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

/* The digest of the source, which compile.ts defines. A test uses it to detect an outdated binary. */
__attribute__((used)) static const char source[] = SOURCE;

enum { FAILED = 125, STEP_WORDS = 5, MNT_DETACH = 2, FIRST_TAP = 100 };
enum { TCP_FLAGS_AT = 13, SYN = 2, RST = 4, ACK = 16, IPV4_HEADER = 20 };
enum { NAMESPACES = CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWUTS };

/* `call` makes a system call, and returns its result, or its error as a negative number. */
long call(long number, long a, long b, long c, long d, long e);
#ifdef __x86_64__
__asm__(".globl _start\n_start: mov %rsp, %rdi; and $-16, %rsp; call begin\n"
        "call: mov %rdi, %rax; mov %rsi, %rdi; mov %rdx, %rsi; mov %rcx, %rdx; mov %r8, %r10; mov %r9, %r8; syscall; ret");
#else
__asm__(".globl _start\n_start: mov x0, sp; bl begin\n"
        "call: mov x8, x0; mov x0, x1; mov x1, x2; mov x2, x3; mov x3, x4; mov x4, x5; svc 0; ret");
#endif
#define PADDED(number, a, b, c, d, e, ...) call(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e))
#define SYSTEM(name, ...) PADDED(SYS_##name, __VA_ARGS__, 0, 0, 0, 0, 0)

static long length_of(const char *text) {
  long length = 0;
  while (text[length]) length += 1;
  return length;
}

static int equals(const char *one, const char *other) {
  while (*one && *one == *other) one += 1, other += 1;
  return *one == *other;
}

static long number_of(const char *digits) {
  long number = 0;
  while (*digits) number = 10 * number + *digits++ - '0';
  return number;
}

/* Returns a buffer that the next call overwrites. */
static const char *digits_of(long number) {
  static char digits[24];
  char *at = digits + sizeof digits - 1;
  do *--at = (char)('0' + number % 10);
  while (number /= 10);
  return at;
}

static void print(long file, const char *text) { SYSTEM(write, file, text, length_of(text)); }

/* Ends the process if a call has failed. `view.ts` reads the message. */
static long must(long result, const char *action, const char *subject) {
  if (result >= 0) return result;
  const char *parts[] = {action, " ", subject, ": error ", digits_of(-result), "\n"};
  for (unsigned at = 0; at < sizeof parts / sizeof *parts; at += 1) print(2, parts[at]);
  return SYSTEM(exit, FAILED);
}

static long write_file(long folder, const char *path, const char *text) {
  long file = SYSTEM(openat, folder, path, O_WRONLY | O_CREAT, 0644);
  if (file < 0) return file;
  long result = SYSTEM(write, file, text, length_of(text));
  SYSTEM(close, file);
  return result;
}

/* Gives a new entry the mode and the times of a real one, and its owner if the view knows that user. */
static long imitate(const char *real, const char *path) {
  struct stat entry;
  long result = SYSTEM(newfstatat, AT_FDCWD, real, &entry);
  if (result < 0) return result;
  SYSTEM(fchownat, AT_FDCWD, path, entry.st_uid, entry.st_gid);
  SYSTEM(utimensat, AT_FDCWD, path, &entry.st_atim);
  return SYSTEM(fchmodat, AT_FDCWD, path, entry.st_mode & 07777);
}

static long copy(const char *real, const char *path) {
  long from = SYSTEM(openat, AT_FDCWD, real, O_RDONLY), sent;
  if (from < 0) return from;
  long to = SYSTEM(openat, AT_FDCWD, path, O_WRONLY | O_CREAT, 0600);
  do sent = SYSTEM(sendfile, to, from, 0, 1 << 30);
  while (sent > 0);
  SYSTEM(close, from), SYSTEM(close, to);
  return sent < 0 ? sent : imitate(real, path);
}

static long bind_path(const char *real, const char *path, int is_writable) {
  static const struct mount_attr read_only = {.attr_set = MOUNT_ATTR_RDONLY};
  long result = SYSTEM(mount, real, path, 0, MS_BIND | MS_REC);
  if (result < 0 || is_writable) return result;
  /* Even an optional step must not leave a real path writable. */
  return must(SYSTEM(mount_setattr, AT_FDCWD, path, AT_RECURSIVE, &read_only, sizeof read_only), "protect", path);
}

static long take_step(const char *action, const char *path, const char *from, const char *options) {
  if (equals(action, "folder")) {
    long result = SYSTEM(mkdirat, AT_FDCWD, path, 0755);
    return result == -EEXIST ? 0 : result < 0 || !*from ? result : imitate(from, path);
  }
  if (equals(action, "file")) return SYSTEM(mknodat, AT_FDCWD, path, S_IFREG | 0644);
  if (equals(action, "write")) return write_file(AT_FDCWD, path, from);
  if (equals(action, "link")) return SYSTEM(symlinkat, from, AT_FDCWD, path);
  if (equals(action, "copy")) return copy(from, path);
  if (equals(action, "mount")) return SYSTEM(mount, from, path, from, MS_NOSUID, options);
  if (equals(action, "share")) return bind_path(from, path, 1);
  if (equals(action, "show")) return bind_path(from, path, 0);
  if (equals(action, "pivot")) return SYSTEM(pivot_root, path, from);
  if (equals(action, "detach")) return SYSTEM(umount2, path, MNT_DETACH);
  return -EINVAL;
}

static void start_loopback(void) {
  static const struct ifreq request = {.ifr_name = "lo", .ifr_flags = IFF_UP};
  long any = SYSTEM(socket, AF_INET, SOCK_DGRAM | SOCK_CLOEXEC);
  must(SYSTEM(ioctl, any, SIOCSIFFLAGS, &request), "start", "the loopback interface");
}

/* Opens a file from which the keeper reads the TCP segments with these flags. `offset` bytes precede each of them. */
static void open_tap(int file, int family, unsigned offset, unsigned flags) {
  static struct sock_filter code[] = {
      BPF_STMT(BPF_LD | BPF_B | BPF_ABS, 0),        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, SYN | RST | ACK),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, 0, 0, 1), BPF_STMT(BPF_RET | BPF_K, -1),
      BPF_STMT(BPF_RET | BPF_K, 0),
  };
  code[0].k = offset + TCP_FLAGS_AT, code[2].k = flags;
  struct sock_fprog filter = {sizeof code / sizeof *code, code};
  long tap = SYSTEM(socket, family, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_TCP);
  if (SYSTEM(setsockopt, tap, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) == 0) SYSTEM(dup3, tap, file);
  SYSTEM(close, tap);
}

/* Refusals have queues of their own, so that a burst of accepted connections cannot displace them. */
static void open_taps(void) {
  open_tap(FIRST_TAP, AF_INET, IPV4_HEADER, RST | ACK);
  open_tap(FIRST_TAP + 1, AF_INET, IPV4_HEADER, SYN | ACK);
  open_tap(FIRST_TAP + 2, AF_INET6, 0, RST | ACK);
  open_tap(FIRST_TAP + 3, AF_INET6, 0, SYN | ACK);
}

static long fork_with(long namespaces) { return must(SYSTEM(clone, namespaces | SIGCHLD), "create", "the namespaces"); }

/* Reaps all children until one of them has ended, and returns its status. */
static int wait_for(long child) {
  int status = 0;
  while (must(SYSTEM(wait4, -1, &status), "wait for", "a process") != child) {}
  return status;
}

static void block_signals(long mask) { SYSTEM(rt_sigprocmask, SIG_SETMASK, &mask, 0, sizeof mask); }

/* Runs a program in a child process, and returns its status. */
static int run(char **words, char **variables) {
  long child = fork_with(0);
  if (child == 0) block_signals(0), must(SYSTEM(execve, *words, words, variables), "start", *words);
  /* The program alone keeps its pipes open. */
  for (int file = 0; file < 4; file += 1) SYSTEM(close, file);
  return wait_for(child);
}

static void end_as(int status) {
  block_signals(WIFSIGNALED(status) ? ~(1L << (WTERMSIG(status) - 1)) : -1);
  if (WIFSIGNALED(status)) SYSTEM(prctl, PR_SET_DUMPABLE, 0), SYSTEM(kill, SYSTEM(getpid, 0), WTERMSIG(status));
  SYSTEM(exit, WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status));
}

/* Only a process outside the namespaces may map several users, as root does. */
static void map_users(long child, const char *users, const char *groups) {
  long folder = SYSTEM(openat, SYSTEM(openat, AT_FDCWD, "/proc", O_PATH), digits_of(child), O_PATH);
  if (SYSTEM(geteuid, 0) != 0) must(write_file(folder, "setgroups", "deny"), "fix", "the groups");
  must(write_file(folder, "uid_map", users), "map", "the users");
  must(write_file(folder, "gid_map", groups), "map", "the groups");
}

static void open_view(char **words, char **variables) {
  int mapped[2];
  must(SYSTEM(pipe2, mapped, O_CLOEXEC), "create", "a pipe");
  long child = fork_with(NAMESPACES);
  if (child != 0) {
    map_users(child, words[0], words[1]);
    print(1, digits_of(child)), print(1, "\n"), print(mapped[1], "!");
    for (int file = 0; file < 4; file += 1) SYSTEM(close, file);
    end_as(wait_for(child));
  }
  SYSTEM(prctl, PR_SET_PDEATHSIG, SIGKILL);
  SYSTEM(close, mapped[1]);
  if (SYSTEM(read, mapped[0], mapped, 1) != 1) SYSTEM(exit, FAILED);
  must(SYSTEM(mount, 0, "/", 0, MS_REC | MS_PRIVATE), "separate", "the mounts");
  start_loopback();
  open_taps();
  for (words += 2; !equals(*words, "--"); words += STEP_WORDS) {
    long result = take_step(words[1], words[2], words[3], words[4]);
    if (!equals(*words, "may")) must(result, words[1], words[2]);
  }
  must(SYSTEM(chdir, "/"), "enter", "/");
  end_as(run(words + 1, variables));
}

/*
 * A view cannot end before each of its processes has been reaped, and the first process of a container often reaps
 * none. So the program's parent is an orphan, which the view adopts, and it reports the status through a pipe.
 */
static void enter_view(char **words, char **variables) {
  int ended[2], status = SIGKILL;
  long view = must(SYSTEM(pidfd_open, number_of(words[0])), "find", "the view");
  must(SYSTEM(setns, view, NAMESPACES), "enter", "the view");
  must(SYSTEM(chdir, words[1]), "enter", words[1]);
  /* A signal to the process group is meant for the program. */
  block_signals(-1);
  must(SYSTEM(pipe2, ended, O_CLOEXEC), "create", "a pipe");
  long child = fork_with(0);
  if (child == 0) {
    if (fork_with(0) == 0) status = run(words + 2, variables), SYSTEM(write, ended[1], &status, sizeof status);
    SYSTEM(exit, 0);
  }
  SYSTEM(close, ended[1]);
  wait_for(child);
  SYSTEM(read, ended[0], &status, sizeof status);
  end_as(status);
}

/* The stack holds the number of arguments, the arguments and the variables. */
__attribute__((used)) static void begin(long *stack) {
  char **words = (char **)(stack + 1);
  (equals(words[1], "open") ? open_view : enter_view)(words + 2, words + *stack + 1);
}
