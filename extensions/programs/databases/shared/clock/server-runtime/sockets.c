/*
 * Connects the server's TCP sockets to the simulated network. Each socket is one end of a Unix socket
 * pair, whose other end the runtime holds. poll and epoll therefore work on it unchanged.
 *
 * Invariants:
 * - No real Internet socket is ever created.
 * - No data is in transit when the server is idle: the output of its open connections has been forwarded.
 * - Input reaches the server in order, and the end of input follows all data.
 */
#include "runtime.h"
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#define SOCKETS 2048
/*
 * The size of a socket's send buffer. It is fixed so that writes are split at the same offsets on every
 * machine.
 */
#define BUFFER_BYTES 100000

/* The options that have an effect. An accepted socket inherits those of its listener. */
struct options {
  int values[OPTIONS];
  /* SO_RCVTIMEO and SO_SNDTIMEO. A zero time means that there is no timeout. */
  struct timeval receiveTimeout, sendTimeout;
};

/* The defaults of Linux. */
static const struct options DEFAULTS = {.values = {[KEEP_IDLE] = 7200, [KEEP_INTERVAL] = 75, [KEEP_COUNT] = 9}};

static struct socket {
  /* QUEUED: waiting to be accepted. BROKEN: disconnected, but not yet closed by the server. */
  enum { UNUSED, NEW, LISTENING, CONNECTING, QUEUED, OPEN, BROKEN } state;
  /*
   * The connection's id in frames. It is even if the simulator opened the connection, and odd if the
   * server did.
   */
  int id;
  /* The descriptors of the server's end (-1 once the server has closed it) and of the runtime's end. */
  int own, other;
  /* The errno of a failed connection attempt, or 0. */
  int error;
  /* hasInputEnded is 1 when the peer has finished writing, and 2 when the server's end has been notified. */
  int hasOutputEnded, hasInputEnded;
  /*
   * An in-memory file for input that does not fit into the socket's buffer, or -1. The undelivered bytes
   * lie between the two offsets.
   */
  int backlog;
  off_t backlogStart, backlogEnd;
  struct sockaddr_in local, peer;
  struct options options;
} sockets[SOCKETS];
/* The number of slots at the start of `sockets` that have been used. Some may be UNUSED again. */
static int used;
static char bytes[MAX_DATA];

#define EACH(name) for (struct socket *name = sockets; name < sockets + used; name += 1)

static struct socket *socketOf(int file) {
  EACH(each) if (each->state != UNUSED && each->own == file && file >= 0) return each;
  return NULL;
}

int isSocket(int file) { return socketOf(file) != NULL; }
/*
 * Drops all simulated sockets. A forked child calls this, so that it sends no frames for its parent's
 * connections.
 */
void forgetSockets(void) { used = 0; }

/*
 * Decodes the address in a frame's value. The low 16 bits are the port, and the IPv4 address is above
 * them.
 */
static struct sockaddr_in endpoint(int64_t value) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(value & 0xffff), .sin_addr = {htonl((uint32_t)(value >> 16))}};
}

/* Returns the client port of a connection, in network byte order. It depends only on the connection's id. */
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
  *made = (struct socket){NEW, -1, pair[0], pair[1], .backlog = -1, .local = endpoint((int64_t)ownAddress() << 16), .options = DEFAULTS};
  return made;
}

/* Closes the runtime's end of a socket. The slot becomes free once the server has closed its end too. */
static void disconnect(struct socket *socket) {
  CALL(SYS_close, socket->other);
  if (socket->backlog >= 0) CALL(SYS_close, socket->backlog);
  socket->state = socket->own < 0 ? UNUSED : BROKEN;
}

static void sendOption(const struct socket *socket, int option) {
  sendFrame((struct frame){OPTION, socket->id, (int64_t)option << 32 | (uint32_t)socket->options.values[option]}, NULL);
}

/* Tells the simulator the options that a new connection has had from the start. */
static void sendOptions(const struct socket *socket) {
  for (int option = 0; option < OPTIONS; option += 1)
    if (socket->options.values[option] != DEFAULTS.values[option]) sendOption(socket, option);
}

/* Returns the `enum option` for a level and a name, or -1 if there is none. */
static int optionOf(int level, int name) {
  if (level == SOL_SOCKET) return name == SO_KEEPALIVE ? KEEP_ALIVE : -1;
  if (level != IPPROTO_TCP) return -1;
  if (name == TCP_KEEPIDLE) return KEEP_IDLE;
  if (name == TCP_KEEPINTVL) return KEEP_INTERVAL;
  if (name == TCP_KEEPCNT) return KEEP_COUNT;
  return name == TCP_USER_TIMEOUT ? USER_TIMEOUT : -1;
}

/* Returns the timeout of a socket that a level and a name stand for, or NULL if they stand for none. */
static struct timeval *timeoutNamed(struct socket *socket, int level, int name) {
  if (level != SOL_SOCKET) return NULL;
  return name == SO_RCVTIMEO ? &socket->options.receiveTimeout : name == SO_SNDTIMEO ? &socket->options.sendTimeout : NULL;
}

/* Returns how long a blocking call may wait for POLLIN or POLLOUT, in microseconds, or NEVER. */
int64_t timeoutOf(int file, short event) {
  struct socket *socket = socketOf(file);
  if (!socket) return NEVER;
  const struct timeval *time = event == POLLIN ? &socket->options.receiveTimeout : &socket->options.sendTimeout;
  int64_t span = micros(&(struct timespec){time->tv_sec, time->tv_usec * 1000});
  return span > 0 ? span : NEVER;
}

/* The socket API that the server calls. */

int socket(int family, int type, int protocol) {
  int flags = type & (SOCK_NONBLOCK | SOCK_CLOEXEC);
  /*
   * A server with LOCKSTEP_HOST runs a user's configuration, which must not reach the real machine's Unix
   * sockets.
   */
  if (family == AF_UNIX && !getenv("LOCKSTEP_HOST")) return (int)CALL(SYS_socket, family, type, protocol);
  if (family != AF_INET || type - flags != SOCK_STREAM) return errno = EAFNOSUPPORT, -1;
  return allocate(flags)->own;
}

void closeSocket(int file) {
  struct socket *socket = socketOf(file);
  if (!socket) return;
  socket->own = -1;
  /* The server's remaining output must be forwarded first. drain closes the connection afterwards. */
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

/*
 * Accepts a connection. The accept queue is the listening socket's own buffer, into which `offer` writes
 * the index in `sockets` of each new connection.
 */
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

/*
 * Requests a connection from the simulator. A socket must not be writable while it is connecting, so its
 * send buffer is shrunk and filled until the simulator responds.
 */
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
  sendOptions(socket);
  if (fcntl(file, F_GETFL) & O_NONBLOCK) return errno = EINPROGRESS, -1;
  if (!pollFor(&(struct pollfd){file, POLLOUT, 0}, 1, timeoutOf(file, POLLOUT))) return errno = EINPROGRESS, -1;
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

/* Stores the timeouts and the keep-alive options. All other options make no difference in the simulation. */
int setsockopt(int file, int level, int name, const void *value, socklen_t size) {
  struct socket *socket = socketOf(file);
  if (!socket) return (int)CALL(SYS_setsockopt, file, level, name, value, size);
  struct timeval *timeout = timeoutNamed(socket, level, name);
  int option = optionOf(level, name);
  if (size < (timeout ? sizeof *timeout : option >= 0 ? sizeof(int) : 0)) return errno = EINVAL, -1;
  if (timeout) memcpy(timeout, value, sizeof *timeout);
  if (option < 0) return 0;
  int number;
  memcpy(&number, value, sizeof number);
  if (option != KEEP_ALIVE && number < (option == USER_TIMEOUT ? 0 : 1)) return errno = EINVAL, -1;
  socket->options.values[option] = number;
  if (socket->state == CONNECTING || socket->state == OPEN) sendOption(socket, option);
  return 0;
}

static int copyOption(const void *from, socklen_t length, void *to, socklen_t *size) {
  if (length < *size) *size = length;
  return memcpy(to, from, *size), 0;
}

int getsockopt(int file, int level, int name, void *value, socklen_t *size) {
  struct socket *socket = socketOf(file);
  struct timeval *timeout = socket ? timeoutNamed(socket, level, name) : NULL;
  int option = socket ? optionOf(level, name) : -1;
  if (timeout) return copyOption(timeout, sizeof *timeout, value, size);
  if (option >= 0) return copyOption(&socket->options.values[option], sizeof(int), value, size);
  if (!socket || (level == SOL_SOCKET && name != SO_ERROR)) return (int)CALL(SYS_getsockopt, file, level, name, value, size);
  memset(value, 0, *size);
  if (level == SOL_SOCKET) memcpy(value, &socket->error, sizeof socket->error);
  return 0;
}

/* The transfer of data and events between the sockets and the simulator. */

/*
 * Moves input from the backlog into the socket's buffer, followed by the end of input if the peer has
 * finished writing. Returns whether the server can observe a change.
 */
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

/* Passes the first `size` bytes of `bytes` to the server. Any that do not fit are appended to the backlog. */
static void enqueue(struct socket *socket, long size) {
  long sent = socket->backlogStart < socket->backlogEnd ? 0 : CALL(SYS_sendto, socket->other, bytes, size, MSG_NOSIGNAL);
  if (sent == size || (sent < 0 && errno != EAGAIN)) return;
  if (sent < 0) sent = 0;
  if (socket->backlog < 0) socket->backlog = (int)CALL(SYS_memfd_create, "backlog", 0);
  socket->backlogEnd += CALL(SYS_pwrite64, socket->backlog, bytes + sent, size - sent, socket->backlogEnd);
}

/* Sends a socket's output to the simulator, followed by END or CLOSE if the server has finished writing. */
static void drain(struct socket *socket) {
  long count;
  while ((count = CALL(SYS_read, socket->other, bytes, sizeof bytes)) > 0) sendFrame((struct frame){DATA, socket->id, count}, bytes);
  if (count < 0 && errno == EAGAIN) return;
  socket->hasOutputEnded = 1;
  sendFrame((struct frame){socket->own < 0 ? CLOSE : END, socket->id, 0}, NULL);
  if (socket->own < 0) disconnect(socket);
}

/*
 * Delivers backlogged input to the server, and sends its output to the simulator. Returns whether any
 * socket has changed.
 */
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

/*
 * Queues an incoming connection at the socket that listens on its port, or closes it if there is none.
 * `value` encodes the client's address and the server's port.
 */
static void offer(int id, int64_t value) {
  struct sockaddr_in address = endpoint(value);
  EACH(listener) {
    if (listener->state != LISTENING || listener->local.sin_port != address.sin_port) continue;
    struct socket *made = allocate(0);
    int index = (int)(made - sockets);
    made->state = QUEUED;
    made->id = id;
    made->local = listener->local;
    made->options = listener->options;
    sendOptions(made);
    made->peer = address;
    made->peer.sin_port = ephemeralPort(id);
    if (CALL(SYS_write, listener->other, &index, sizeof index) < 0) die("too many connections wait to be accepted\n");
    return;
  }
  sendFrame((struct frame){CLOSE, id, 0}, NULL);
}

/*
 * Completes an outgoing connection attempt, and discards the filler bytes that connect wrote. `error` is
 * an errno, or 0 for success.
 */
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
