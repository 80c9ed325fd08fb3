import type { Calls, Result } from '../call.ts';
import { O } from '../description.ts';
import { ERRNO } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { encodeAddress, readAddress, storeValue } from './address.ts';
import type { Address } from './address.ts';
import { controlMessagesFor, descriptorsIn, rightsMessage, roomForDescriptors } from './control-messages.ts';
import { MSG } from './socket.ts';
import type { Arrival, Socket } from './socket.ts';

const KNOWN_FLAGS = MSG.PEEK | MSG.DONTWAIT | MSG.NOSIGNAL | MSG.CMSG_CLOEXEC;

/** The offsets of the fields of `struct msghdr`. */
const HEADER = {
  name: 0,
  nameSize: 8,
  vectors: 16,
  vectorCount: 24,
  control: 32,
  controlSize: 40,
  flags: 48,
} as const;

/** The size of `struct mmsghdr`, and the offset of the count that follows its `struct msghdr`. */
const BATCH_ENTRY = { bytes: 64, count: 56 };

/** The system calls that send and receive on a socket. `socketOf` fails the call for any other descriptor. */
export function messageCalls(process: LinuxProcess, socketOf: (descriptor: number) => Socket): Calls {
  const { memory, descriptors } = process;
  const field = (header: number, name: keyof typeof HEADER): number => memory.int64(header + HEADER[name]);
  const addressAt = ({ family }: Socket, pointer: number, size: number): Address | null =>
    pointer === 0 ? null : readAddress(family, memory.slice(pointer, size));
  const storeSender = ({ family }: Socket, { sender }: Arrival, into: number, size: number): 0 =>
    storeValue(
      memory,
      sender === undefined || sender.port === '' ? Buffer.alloc(0) : encodeAddress(family, sender),
      into,
      size,
    );

  const transfer = (descriptor: number, flags: number, attempt: (socket: Socket) => number): Result => {
    const socket = socketOf(descriptor);
    if ((flags & ~KNOWN_FLAGS) !== 0)
      return process.unsimulated(`the message flags 0x${flags.toString(16)}`, ERRNO.EOPNOTSUPP);
    return (flags & MSG.DONTWAIT) === 0 ? socket.transfer('none', () => attempt(socket)) : attempt(socket);
  };

  const sendMessage = (socket: Socket, header: number): number => {
    const passed = descriptorsIn(memory.slice(field(header, 'control'), field(header, 'controlSize')));
    if (passed === null)
      return process.unsimulated(
        'a control message other than descriptors, a traffic class or a source address',
        ERRNO.EINVAL,
      );
    const size = memory.int32(header + HEADER.nameSize);
    const to = size === 0 ? null : addressAt(socket, field(header, 'name'), size);
    return socket.send(
      Buffer.concat(memory.vectors(field(header, 'vectors'), field(header, 'vectorCount'))),
      to,
      passed.map((descriptor) => descriptors.get(descriptor)),
    );
  };

  const receiveMessage = (socket: Socket, header: number, flags: number): number => {
    const arrival: Arrival = {};
    const count = memory.scatter(field(header, 'vectors'), field(header, 'vectorCount'), (into) =>
      socket.receive(into, (flags & MSG.PEEK) !== 0, arrival),
    );
    if (count < 0) return count;
    storeSender(socket, arrival, field(header, 'name'), header + HEADER.nameSize);
    const space = memory.slice(field(header, 'control'), field(header, 'controlSize'));
    let [used, resultFlags] = [
      0,
      (flags & MSG.CMSG_CLOEXEC) | (arrival.isTruncated === true ? MSG.TRUNC : 0),
    ];
    const { rights = [] } = arrival;
    const taken = rights.slice(0, roomForDescriptors(space.length)).map((each) => descriptors.add(each));
    for (const each of rights) each.release();
    if (taken.length > 0) used = rightsMessage(taken).copy(space);
    if (taken.length < rights.length) resultFlags |= MSG.CTRUNC;
    for (const message of arrival.receiver === undefined ? [] : controlMessagesFor(socket, arrival.receiver))
      if (used + message.length <= space.length) used += message.copy(space, used);
      else resultFlags |= MSG.CTRUNC;
    memory.setInt64(header + HEADER.controlSize, used);
    memory.setInt32(header + HEADER.flags, resultFlags);
    return count;
  };

  /** Transfers messages until one fails. Returns their number, or the error of the first. */
  const batch = (entries: number, length: number, transferOne: (header: number) => number): number => {
    for (let done = 0; done < length; done += 1) {
      const entry = entries + done * BATCH_ENTRY.bytes;
      const count = transferOne(entry);
      if (count < 0) return done === 0 ? count : done;
      memory.setInt32(entry + BATCH_ENTRY.count, count);
    }
    return length;
  };

  return {
    sendto: (descriptor, from, size, flags, address, addressSize) =>
      transfer(descriptor, flags, (socket) =>
        socket.send(memory.slice(from, size), addressAt(socket, address, addressSize)),
      ),
    recvfrom: (descriptor, into, size, flags, address, addressSize) =>
      transfer(descriptor, flags, (socket) => {
        const arrival: Arrival = {};
        const count = socket.receiveData(memory.slice(into, size), (flags & MSG.PEEK) !== 0, arrival);
        if (count >= 0) storeSender(socket, arrival, address, addressSize);
        return count;
      }),
    sendmsg: (descriptor, header, flags) =>
      transfer(descriptor, flags, (socket) => sendMessage(socket, header)),
    recvmsg: (descriptor, header, flags) =>
      transfer(descriptor, flags, (socket) => receiveMessage(socket, header, flags)),
    sendmmsg: (descriptor, entries, length, flags) =>
      transfer(descriptor, flags, (socket) =>
        batch(entries, length, (header) => sendMessage(socket, header)),
      ),
    recvmmsg(descriptor, entries, length, flags, timeout) {
      if (timeout !== 0 || (socketOf(descriptor).flags & O.NONBLOCK) === 0)
        return process.unsimulated('a recvmmsg that waits for several messages', ERRNO.EINVAL);
      return transfer(descriptor, flags, (socket) =>
        batch(entries, length, (header) => receiveMessage(socket, header, flags)),
      );
    },
  };
}
