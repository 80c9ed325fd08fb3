/* The connection to the simulator. The server ends with it. */
#include "runtime.h"
#include <sys/socket.h>
#include <sys/un.h>

_Noreturn void die(const char *why) {
  if (why) CALL(SYS_write, STDERR_FILENO, why, strlen(why));
  for (;;) CALL(SYS_exit_group, 1);
}

static int simulator(void) {
  static int file;
  if (file) return file;
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  snprintf(address.sun_path, sizeof address.sun_path, "%s.rounds", getenv("LOCKSTEP_MACHINE"));
  file = (int)CALL(SYS_socket, AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (CALL(SYS_connect, file, &address, sizeof address)) die("the simulator is gone\n");
  return file;
}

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

struct frame receiveFrame(void *data) {
  struct frame frame = {0};
  transfer(SYS_read, &frame, sizeof frame);
  if (frame.kind == DATA) transfer(SYS_read, data, frame.value);
  return frame;
}
