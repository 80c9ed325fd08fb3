/*
 * Tries one way to send to a canary, or is that canary. The arguments are a family, a type, a protocol, a
 * call and an address, which is a port on loopback or the name of a Unix socket.
 */
#define _GNU_SOURCE
#include <netinet/in.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

/* Prints each family and type of socket that can be created without the C library. */
static int list_sockets(void) {
  for (int family = 0; family < 64; family += 1)
    for (int type = 1; type <= SOCK_PACKET; type += 1)
      if (family != AF_NETLINK && syscall(SYS_socket, family, type, 0, 0) >= 0) printf("%d/%d ", family, type);
  char parameters[120] = {0};
  if (syscall(SYS_io_uring_setup, 1, parameters) >= 0) printf("io_uring");
  return 0;
}

/* Prints its port when it is ready, and then a line for each connection or datagram. */
static int be_canary(int own, int type, struct sockaddr_storage *address, socklen_t length) {
  char data[8];
  if (bind(own, (void *)address, length) != 0 || (type != SOCK_DGRAM && listen(own, 64) != 0)) return 1;
  getsockname(own, (void *)address, &length);
  dprintf(1, "%d\n", ntohs(((struct sockaddr_in *)address)->sin_port));
  while (type == SOCK_DGRAM ? recv(own, data, sizeof data, 0) >= 0 : close(accept(own, NULL, NULL)) == 0) dprintf(1, "reached\n");
  return 1;
}

int main(int count, char **args) {
  if (count == 1) return list_sockets();
  int family = atoi(args[1]), type = atoi(args[2]), pair[2] = {-1, -1};
  const char *call = args[4], *target = args[5];
  struct sockaddr_storage address = {.ss_family = family};
  socklen_t length = sizeof(struct sockaddr_in);
  if (family == AF_UNIX) {
    char *path = strcpy(((struct sockaddr_un *)&address)->sun_path, target);
    length = offsetof(struct sockaddr_un, sun_path) + strlen(path);
    if (*path == '@') *path = 0;
  } else *(struct sockaddr_in *)&address = (struct sockaddr_in){AF_INET, htons(atoi(target)), {htonl(INADDR_LOOPBACK)}};
  if (strcmp(call, "socketpair") == 0) socketpair(family, type, 0, pair);
  else pair[0] = socket(family, type, atoi(args[3]));
  int own = pair[0], flags = type == SOCK_STREAM ? MSG_FASTOPEN : 0;
  struct mmsghdr message = {{&address, length, &(struct iovec){"x", 1}, 1}};
  if (strcmp(call, "canary") == 0) return be_canary(own, type, &address, length);
  if (strcmp(call, "connect") == 0) return connect(own, (void *)&address, length) != 0 || write(own, "x", 1) != 1;
  if (strcmp(call, "sendmsg") == 0) return sendmsg(own, &message.msg_hdr, flags) != 1;
  if (strcmp(call, "sendmmsg") == 0) return sendmmsg(own, &message, 1, flags) != 1;
  return sendto(own, "x", 1, flags, (void *)&address, length) != 1;
}
