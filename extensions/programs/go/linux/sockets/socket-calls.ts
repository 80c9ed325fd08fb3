import type { Calls, Result } from '../call.ts';
import { O } from '../description.ts';
import { ERRNO, fail } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { AF, encodeAddress, readAddress, storeValue } from './address.ts';
import type { Address } from './address.ts';
import { DatagramSocket } from './datagram-socket.ts';
import { messageCalls } from './message-calls.ts';
import { IPPROTO_TCP, IPPROTO_UDP, getOption, setOption } from './socket-options.ts';
import { ConnectionSocket, SOCK, Socket } from './socket.ts';
import { TcpSocket } from './tcp-socket.ts';
import { UnixDatagramSocket } from './unix-datagram-socket.ts';
import { UnixNames } from './unix-names.ts';
import { UnixSocket } from './unix-socket.ts';

/** The addresses for documentation (RFC 5737), which no real machine reaches either. */
const RESERVED_ADDRESS = /^(?:192\.0\.2|198\.51\.100|203\.0\.113)\./;

const SOCK_RAW = 3;
/** Go tries Multipath TCP for each listener, and falls back to TCP. */
const IPPROTO_MPTCP = 262;

/** The system calls for sockets. */
export function socketCalls(process: LinuxProcess): Calls {
  const { memory, descriptors, ports, running } = process;
  running.kernel.ports.queuesConnections = true;
  const { kernel, files } = running;
  const unixNames = new UnixNames(files);
  const unixSocket = (flags: number): UnixSocket | UnixDatagramSocket | null => {
    const type = flags & SOCK.TYPE_BITS;
    if (type === SOCK.DGRAM) return new UnixDatagramSocket(kernel, unixNames, flags);
    return type === SOCK.STREAM || type === SOCK.SEQPACKET ? new UnixSocket(kernel, unixNames, flags) : null;
  };
  const newSocket = (domain: number, flags: number, protocol: number): Socket | null => {
    const type = flags & SOCK.TYPE_BITS;
    if (domain === AF.UNIX) return unixSocket(flags);
    if (domain !== AF.INET && domain !== AF.INET6) return null;
    if (type === SOCK.STREAM && [0, IPPROTO_TCP].includes(protocol))
      return new TcpSocket(kernel, ports, domain, flags);
    const isUdp = type === SOCK.DGRAM && [0, IPPROTO_UDP].includes(protocol);
    return isUdp ? new DatagramSocket(kernel, process.datagramPorts, domain, flags) : null;
  };
  const socketOf = (descriptor: number): Socket => {
    const found = descriptors.get(descriptor);
    return found instanceof Socket ? found : fail(ERRNO.ENOTSOCK);
  };
  const streamOf = (descriptor: number): ConnectionSocket => {
    const found = socketOf(descriptor);
    return found instanceof ConnectionSocket ? found : fail(ERRNO.EOPNOTSUPP);
  };
  const addressAt = ({ family }: Socket, pointer: number, size: number): Address =>
    readAddress(family, memory.slice(pointer, size));
  const storeAddress = ({ family }: Socket, address: Address, into: number, size: number): 0 =>
    storeValue(memory, encodeAddress(family, address), into, size);
  const accept = (descriptor: number, into: number, size: number, flags: number): Result => {
    const listener = streamOf(descriptor);
    return listener.transfer('none', () => {
      const socket = listener.accept();
      if (typeof socket === 'number') return socket;
      running.kernel.ports.markAccepted();
      socket.flags |= flags & O.NONBLOCK;
      storeAddress(socket, socket.peer ?? socket.name, into, size);
      return descriptors.add(socket);
    });
  };

  return {
    socket(domain, flags, protocol) {
      if (protocol === IPPROTO_MPTCP) return ERRNO.EPROTONOSUPPORT;
      const socket = newSocket(domain, flags, protocol);
      if (socket !== null) return descriptors.add(socket);
      const type = flags & SOCK.TYPE_BITS;
      // Raw sockets need a privilege, which the program's user lacks.
      if (type === SOCK_RAW && (domain === AF.INET || domain === AF.INET6)) return ERRNO.EPERM;
      return process.unsimulated(`a socket of family ${domain} and type ${type}`, ERRNO.EAFNOSUPPORT);
    },
    socketpair(domain, flags, _protocol, into) {
      const [a, b] = domain === AF.UNIX ? [unixSocket(flags), unixSocket(flags)] : [];
      if (a instanceof UnixSocket && b instanceof UnixSocket) UnixSocket.join(a, b);
      else if (a instanceof UnixDatagramSocket && b instanceof UnixDatagramSocket)
        UnixDatagramSocket.join(a, b);
      else return ERRNO.EOPNOTSUPP;
      for (const [at, end] of [a, b].entries()) memory.setInt32(into + 4 * at, descriptors.add(end));
      return 0;
    },
    bind(descriptor, address, size) {
      const socket = socketOf(descriptor);
      return socket.bind(addressAt(socket, address, size));
    },
    listen: (descriptor, backlog) => streamOf(descriptor).listen(backlog),
    accept: (descriptor, into, size) => accept(descriptor, into, size, 0),
    accept4: accept,
    connect(descriptor, address, size) {
      const socket = socketOf(descriptor);
      const result = socket.connect(addressAt(socket, address, size));
      if (result === ERRNO.ENETUNREACH) noteMissingRoute(process, addressAt(socket, address, size).host);
      if (result !== ERRNO.EINPROGRESS || (socket.flags & O.NONBLOCK) !== 0) return result;
      return socket.transfer('none', () =>
        streamOf(descriptor).state === 'connecting' ? ERRNO.EAGAIN : socket.takeError(),
      );
    },
    getsockname(descriptor, into, size) {
      const socket = socketOf(descriptor);
      return storeAddress(socket, socket.name, into, size);
    },
    getpeername(descriptor, into, size) {
      const socket = socketOf(descriptor);
      const isConnecting = socket instanceof ConnectionSocket && socket.state === 'connecting';
      return socket.peer === null || isConnecting
        ? ERRNO.ENOTCONN
        : storeAddress(socket, socket.peer, into, size);
    },
    shutdown: (descriptor, how) =>
      how < 0 || how > 2
        ? ERRNO.EINVAL
        : socketOf(descriptor).shutdown({ reading: how !== 1, writing: how !== 0 }),
    getsockopt(descriptor, level, name, into, size) {
      const value = getOption(process, socketOf(descriptor), level, name);
      return typeof value === 'number' ? value : storeValue(memory, value, into, size);
    },
    setsockopt: (descriptor, level, name, value, size) =>
      setOption(process, socketOf(descriptor), level, name, memory.slice(value, size)),
    ...messageCalls(process, socketOf),
  };
}

function noteMissingRoute({ missing }: LinuxProcess, host: string): void {
  if (!RESERVED_ADDRESS.test(host)) missing.add(`a route to ${host}`);
}
