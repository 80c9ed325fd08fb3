/*
 * Exchanges frames with the simulator, through the Unix socket whose path is LOCKSTEP_MACHINE plus
 * `.rounds`.
 *
 * Invariants:
 * - A frame is transferred completely, and no other thread runs in the meantime.
 * - The server exits when it loses this connection.
 */
#include "runtime.h"
#include <sys/socket.h>
#include <sys/un.h>

/* Exits with status 1, after writing `why` to standard error unless it is NULL. */
_Noreturn void die(const char *why) {
  if (why) CALL(SYS_write, STDERR_FILENO, why, strlen(why));
  for (;;) CALL(SYS_exit_group, 1);
}

/* Returns the socket to the simulator, and connects it on first use. */
static int simulator(void) {
  static int file;
  if (file) return file;
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  snprintf(address.sun_path, sizeof address.sun_path, "%s.rounds", getenv("LOCKSTEP_MACHINE"));
  file = (int)CALL(SYS_socket, AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (CALL(SYS_connect, file, &address, sizeof address)) die("the simulator is gone\n");
  return file;
}

/* Reads or writes exactly `size` bytes. `call` is SYS_read or SYS_write. */
static void transfer(long call, const void *data, int64_t size) {
  for (long done = 0, count; done < size; done += count) {
    count = CALL(call, simulator(), (const char *)data + done, size - done);
    if (count < 0 && errno == EINTR) count = 0;
    else if (count <= 0) die(NULL);
  }
}

void sendFrame(struct frame frame, const void *data) {
  transfer(SYS_write, &frame, sizeof frame);
  if (frame.kind == DATA) transfer(SYS_write, data, frame.value);
}

/*
 * Blocks until the next frame arrives. A payload is stored in `data`, which must have room for MAX_DATA
 * bytes.
 */
struct frame receiveFrame(void *data) {
  struct frame frame = {0};
  transfer(SYS_read, &frame, sizeof frame);
  if (frame.kind == DATA) transfer(SYS_read, data, frame.value);
  return frame;
}
