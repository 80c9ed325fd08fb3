import type { Calls, Result } from '../call.ts';
import { O } from '../description.ts';
import { ERRNO, fail } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { AF, encodeAddress, readAddress, storeValue } from './address.ts';
import type { Address } from './address.ts';
import { DatagramSocket } from './datagram-socket.ts';
import { messageCalls } from './message-calls.ts';
import { IPPROTO_TCP, IPPROTO_UDP, SOCK_DGRAM, SOCK_STREAM, getOption, setOption } from './socket-options.ts';
import { ConnectionSocket, Socket } from './socket.ts';
import { TcpSocket } from './tcp-socket.ts';
import { UnixSocket } from './unix-socket.ts';
import type { UnixNames } from './unix-socket.ts';

const TYPE_BITS = 0xf;
/** Go tries Multipath TCP for each listener, and falls back to TCP. */
const IPPROTO_MPTCP = 262;

/** The system calls for sockets. */
export function socketCalls(process: LinuxProcess): Calls {
  const { memory, descriptors, ports, running } = process;
  running.kernel.ports.queuesConnections = true;
  const unixNames: UnixNames = new Map();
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
    socket(domain, typeAndFlags, protocol) {
      const family = Object.values(AF).find((each) => each === domain);
      const type = typeAndFlags & TYPE_BITS;
      if (protocol === IPPROTO_MPTCP) return ERRNO.EPROTONOSUPPORT;
      if (family === AF.UNIX && type === SOCK_STREAM)
        return descriptors.add(new UnixSocket(running, unixNames, typeAndFlags));
      if (family !== undefined && type === SOCK_STREAM && [0, IPPROTO_TCP].includes(protocol))
        return descriptors.add(new TcpSocket(running.kernel, ports, family, typeAndFlags));
      if (
        family !== undefined &&
        family !== AF.UNIX &&
        type === SOCK_DGRAM &&
        [0, IPPROTO_UDP].includes(protocol)
      )
        return descriptors.add(new DatagramSocket(running.kernel, family, typeAndFlags));
      return process.unsimulated(`a socket of family ${domain} and type ${type}`, ERRNO.EAFNOSUPPORT);
    },
    socketpair(domain, typeAndFlags, _protocol, into) {
      if (domain !== AF.UNIX || (typeAndFlags & TYPE_BITS) !== SOCK_STREAM)
        return process.unsimulated('a pair of sockets that are not Unix streams', ERRNO.EOPNOTSUPP);
      const ends = [
        new UnixSocket(running, unixNames, typeAndFlags),
        new UnixSocket(running, unixNames, typeAndFlags),
      ] as const;
      UnixSocket.join(...ends);
      for (const [at, end] of ends.entries()) memory.setInt32(into + 4 * at, descriptors.add(end));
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
