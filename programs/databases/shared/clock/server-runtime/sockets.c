/* TCP. Each socket of the server is one end of a pair of Unix sockets, and the other end is here, so that poll and epoll work on it
   and nothing is in transit when the server is idle. No real Internet socket is ever made. */
#include "runtime.h"
#include <netinet/in.h>
#include <sys/socket.h>

#define SOCKETS 2048
/* The same on every machine, so that writes are split at the same places. */
#define BUFFER_BYTES 100000

static struct socket {
  enum { UNUSED, NEW, LISTENING, CONNECTING, QUEUED, OPEN, BROKEN } state;
  int id; /* even: the simulator has opened it; odd: the server */
  int own, other; /* the two ends; -1: closed */
  int error;
  int hasOutputEnded, hasInputEnded;
  /* Input that does not fit into the buffer waits in a file. */
  int backlog;
  off_t backlogStart, backlogEnd;
  struct sockaddr_in local, peer;
} sockets[SOCKETS];
static int used;
static char bytes[MAX_DATA];

#define EACH(name) for (struct socket *name = sockets; name < sockets + used; name += 1)

static struct socket *socketOf(int file) {
  EACH(each) if (each->state != UNUSED && each->own == file && file >= 0) return each;
  return NULL;
}

int isSocket(int file) { return socketOf(file) != NULL; }
void forgetSockets(void) { used = 0; }

/* A frame has the address in the bits above the port. */
static struct sockaddr_in endpoint(int64_t value) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(value & 0xffff), .sin_addr = {htonl((uint32_t)(value >> 16))}};
}

static uint16_t ephemeralPort(int id) { return htons((uint16_t)(32768 + id / 2 % 28000)); }

static void setBuffer(int file, int size) { CALL(SYS_setsockopt, file, SOL_SOCKET, SO_SNDBUF, &size, sizeof size); }

static struct socket *allocate(int flags) {
  struct socket *made = sockets;
  int pair[2];
  while (made < sockets + used && made->state != UNUSED) made += 1;
  if (made == sockets + SOCKETS || socketpair(AF_UNIX, SOCK_STREAM | flags, 0, pair)) die("too many connections\n");
  if (made == sockets + used) used += 1;
  fcntl(pair[1], F_SETFL, O_NONBLOCK);
  for (int end = 0; end < 2; end += 1) setBuffer(pair[end], BUFFER_BYTES);
  *made = (struct socket){NEW, -1, pair[0], pair[1], .backlog = -1, .local = endpoint((int64_t)ownAddress() << 16)};
  return made;
}

static void disconnect(struct socket *socket) {
  CALL(SYS_close, socket->other);
  if (socket->backlog >= 0) CALL(SYS_close, socket->backlog);
  socket->state = socket->own < 0 ? UNUSED : BROKEN;
}

/* The server's calls. */

int socket(int family, int type, int protocol) {
  int flags = type & (SOCK_NONBLOCK | SOCK_CLOEXEC);
  /* A server with a host name has a configuration of the user's, which must not reach the real machine's sockets. */
  if (family == AF_UNIX && !getenv("LOCKSTEP_HOST")) return (int)CALL(SYS_socket, family, type, protocol);
  if (family != AF_INET || type - flags != SOCK_STREAM) return errno = EAFNOSUPPORT, -1;
  return allocate(flags)->own;
}

void closeSocket(int file) {
  struct socket *socket = socketOf(file);
  if (!socket) return;
  socket->own = -1;
  /* What it has written is still to be forwarded. */
  if (socket->state == OPEN && !socket->hasOutputEnded) return;
  if (socket->state == OPEN || socket->state == CONNECTING) sendFrame((struct frame){CLOSE, socket->id, 0}, NULL);
  if (socket->state == BROKEN) socket->state = UNUSED;
  else disconnect(socket);
}

int bind(int file, const struct sockaddr *address, socklen_t size) {
  struct socket *socket = socketOf(file);
  if (!socket) return (int)CALL(SYS_bind, file, address, size);
  socket->local.sin_port = ((const struct sockaddr_in *)address)->sin_port;
  return 0;
}

int listen(int file, int backlog) {
  struct socket *socket = socketOf(file);
  if (!socket) return (int)CALL(SYS_listen, file, backlog);
  socket->state = LISTENING;
  sendFrame((struct frame){LISTEN, 0, ntohs(socket->local.sin_port)}, NULL);
  return 0;
}

static int copyAddress(const struct sockaddr_in *from, struct sockaddr *to, socklen_t *size) {
  if (!to) return 0;
  memcpy(to, from, *size < sizeof *from ? *size : sizeof *from);
  *size = sizeof *from;
  return 0;
}

/* A listening socket receives the index of each connection in its queue. */
int accept4(int file, struct sockaddr *peer, socklen_t *size, int flags) {
  int index;
  if (!isSocket(file)) return (int)CALL(SYS_accept4, file, peer, size, flags);
  if (recv(file, &index, sizeof index, 0) != sizeof index) return -1;
  struct socket *accepted = &sockets[index];
  if (accepted->state == QUEUED) accepted->state = OPEN;
  if (flags & SOCK_NONBLOCK) fcntl(accepted->own, F_SETFL, O_NONBLOCK);
  copyAddress(&accepted->peer, peer, size);
  return accepted->own;
}

int accept(int file, struct sockaddr *peer, socklen_t *size) { return accept4(file, peer, size, 0); }

/* A socket must not be writable while it connects, so its buffer is shrunk and filled until then. */
int connect(int file, const struct sockaddr *address, socklen_t size) {
  static int opened;
  struct socket *socket = socketOf(file);
  if (!socket) return (int)CALL(SYS_connect, file, address, size);
  if (socket->state == CONNECTING) return errno = EALREADY, -1;
  if (socket->state != NEW) return errno = socket->error ? socket->error : EISCONN, -1;
  socket->state = CONNECTING;
  socket->id = 2 * opened++ + 1;
  socket->peer = *(const struct sockaddr_in *)address;
  socket->local.sin_port = ephemeralPort(socket->id);
  setBuffer(file, 0);
  while (CALL(SYS_sendto, file, bytes, 2048, MSG_DONTWAIT) > 0) continue;
  int64_t target = (int64_t)ntohl(socket->peer.sin_addr.s_addr) << 16 | ntohs(socket->peer.sin_port);
  sendFrame((struct frame){CONNECT, socket->id, target}, NULL);
  if (fcntl(file, F_GETFL) & O_NONBLOCK) return errno = EINPROGRESS, -1;
  poll(&(struct pollfd){file, POLLOUT, 0}, 1, -1);
  return socket->error ? (errno = socket->error, -1) : 0;
}

int getsockname(int file, struct sockaddr *address, socklen_t *size) {
  struct socket *socket = socketOf(file);
  return socket ? copyAddress(&socket->local, address, size) : (int)CALL(SYS_getsockname, file, address, size);
}

int getpeername(int file, struct sockaddr *address, socklen_t *size) {
  struct socket *socket = socketOf(file);
  return socket ? copyAddress(&socket->peer, address, size) : (int)CALL(SYS_getpeername, file, address, size);
}

int setsockopt(int file, int level, int name, const void *value, socklen_t size) {
  return isSocket(file) ? 0 : (int)CALL(SYS_setsockopt, file, level, name, value, size);
}

int getsockopt(int file, int level, int name, void *value, socklen_t *size) {
  struct socket *socket = socketOf(file);
  if (!socket || (level == SOL_SOCKET && name != SO_ERROR)) return (int)CALL(SYS_getsockopt, file, level, name, value, size);
  memset(value, 0, *size);
  if (level == SOL_SOCKET) memcpy(value, &socket->error, sizeof socket->error);
  return 0;
}

/* The simulator's side. */

/* Moves waiting input into the buffer. Returns whether the server can notice anything. */
static int deliver(struct socket *socket) {
  int hasMoved = 0;
  while (socket->backlogStart < socket->backlogEnd) {
    long count = CALL(SYS_pread64, socket->backlog, bytes, sizeof bytes, socket->backlogStart);
    count = CALL(SYS_sendto, socket->other, bytes, count, MSG_NOSIGNAL);
    if (count < 0 && errno == EAGAIN) return hasMoved;
    socket->backlogStart = count < 0 ? socket->backlogEnd : socket->backlogStart + count;
    hasMoved = 1;
  }
  if (socket->hasInputEnded != 1) return hasMoved;
  socket->hasInputEnded = 2;
  CALL(SYS_shutdown, socket->other, SHUT_WR);
  return 1;
}

static void enqueue(struct socket *socket, long size) {
  long sent = socket->backlogStart < socket->backlogEnd ? 0 : CALL(SYS_sendto, socket->other, bytes, size, MSG_NOSIGNAL);
  if (sent == size || (sent < 0 && errno != EAGAIN)) return;
  if (sent < 0) sent = 0;
  if (socket->backlog < 0) socket->backlog = (int)CALL(SYS_memfd_create, "backlog", 0);
  socket->backlogEnd += CALL(SYS_pwrite64, socket->backlog, bytes + sent, size - sent, socket->backlogEnd);
}

static void drain(struct socket *socket) {
  long count;
  while ((count = CALL(SYS_read, socket->other, bytes, sizeof bytes)) > 0) sendFrame((struct frame){DATA, socket->id, count}, bytes);
  if (count < 0 && errno == EAGAIN) return;
  socket->hasOutputEnded = 1;
  sendFrame((struct frame){socket->own < 0 ? CLOSE : END, socket->id, 0}, NULL);
  if (socket->own < 0) disconnect(socket);
}

/* Sends what the server has written. Returns whether any socket has changed. */
int forwardOutput(void) {
  static struct pollfd files[SOCKETS];
  int hasChanged = 0;
  EACH(each) {
    if (each->state == OPEN || each->state == QUEUED) hasChanged |= deliver(each);
    files[each - sockets] = (struct pollfd){each->state == OPEN && !each->hasOutputEnded ? each->other : -1, POLLIN, 0};
  }
  if (REAL(poll)(files, (nfds_t)used, 0) == 0) return hasChanged;
  EACH(each) if (files[each - sockets].revents) drain(each);
  return 1;
}

/* `value`: the client's address, and the server's port. */
static void offer(int id, int64_t value) {
  struct sockaddr_in address = endpoint(value);
  EACH(listener) {
    if (listener->state != LISTENING || listener->local.sin_port != address.sin_port) continue;
    struct socket *made = allocate(0);
    int index = (int)(made - sockets);
    made->state = QUEUED;
    made->id = id;
    made->local = listener->local;
    made->peer = address;
    made->peer.sin_port = ephemeralPort(id);
    if (CALL(SYS_write, listener->other, &index, sizeof index) < 0) die("too many connections wait to be accepted\n");
    return;
  }
  sendFrame((struct frame){CLOSE, id, 0}, NULL);
}

static void connected(struct socket *socket, int error) {
  while (CALL(SYS_read, socket->other, bytes, sizeof bytes) > 0) continue;
  setBuffer(socket->own, BUFFER_BYTES);
  socket->state = OPEN;
  socket->error = error;
  if (error) disconnect(socket);
}

/* Waits for the simulator's next frame, and applies it. */
void receiveInput(void) {
  struct frame frame = receiveFrame(bytes);
  if (frame.kind == CONNECT) return offer(frame.connection, frame.value);
  EACH(socket) {
    if (socket->id != frame.connection || socket->state < CONNECTING || socket->state == BROKEN) continue;
    if (frame.kind == CONNECTED) connected(socket, (int)frame.value);
    if (frame.kind == DATA) enqueue(socket, frame.value);
    if (frame.kind == END && !socket->hasInputEnded) socket->hasInputEnded = 1;
    if (frame.kind == CLOSE) disconnect(socket);
  }
}
