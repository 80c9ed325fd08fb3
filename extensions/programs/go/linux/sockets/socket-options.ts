import { ERRNO } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { AF } from './address.ts';
import { ConnectionSocket } from './socket.ts';
import type { IntegerOption, Socket } from './socket.ts';

type Option = IntegerOption | `SO_${'TYPE' | 'ERROR' | 'LINGER' | 'ACCEPTCONN' | 'PROTOCOL' | 'DOMAIN'}`;

/** The options by level and number. */
const OPTIONS: Readonly<Record<number, Readonly<Record<number, Option>>>> = {
  0: { 1: 'IP_TOS', 2: 'IP_TTL', 8: 'IP_PKTINFO', 10: 'IP_MTU_DISCOVER', 13: 'IP_RECVTOS' },
  1: {
    2: 'SO_REUSEADDR',
    3: 'SO_TYPE',
    4: 'SO_ERROR',
    6: 'SO_BROADCAST',
    7: 'SO_SNDBUF',
    8: 'SO_RCVBUF',
    9: 'SO_KEEPALIVE',
    13: 'SO_LINGER',
    15: 'SO_REUSEPORT',
    30: 'SO_ACCEPTCONN',
    38: 'SO_PROTOCOL',
    39: 'SO_DOMAIN',
  },
  6: {
    1: 'TCP_NODELAY',
    4: 'TCP_KEEPIDLE',
    5: 'TCP_KEEPINTVL',
    6: 'TCP_KEEPCNT',
    12: 'TCP_QUICKACK',
    18: 'TCP_USER_TIMEOUT',
  },
  41: {
    16: 'IPV6_UNICAST_HOPS',
    67: 'IPV6_TCLASS',
    23: 'IPV6_MTU_DISCOVER',
    26: 'IPV6_V6ONLY',
    49: 'IPV6_RECVPKTINFO',
    66: 'IPV6_RECVTCLASS',
  },
};

/** The protocols of the Internet. */
export const [IPPROTO_TCP, IPPROTO_UDP] = [6, 17];

const IPPROTO_IPV6 = 41;

/** The option for segmentation offload. Programs test for it, because older kernels lack it. */
const UDP_SEGMENT = 103;

/** The names of the levels, for messages. */
const LEVELS: Readonly<Record<number, string>> = { 0: 'IP', 1: 'SOCKET', 6: 'TCP', 17: 'UDP', 41: 'IPV6' };

/** The options whose value is at least 1, with their maximum. */
const MAX_VALUES: Partial<Record<Option, number>> = {
  TCP_KEEPIDLE: 32_767,
  TCP_KEEPINTVL: 32_767,
  TCP_KEEPCNT: 127,
  IP_TTL: 255,
};

/** The smallest sizes that Linux gives a buffer, in bytes. */
const MIN_BUFFERS: Partial<Record<Option, number>> = { SO_RCVBUF: 2304, SO_SNDBUF: 4608 };

/** Returns the value of an option, or a negated errno. */
export function getOption(
  process: LinuxProcess,
  socket: Socket,
  level: number,
  number: number,
): Buffer | number {
  const option = optionOf(process, socket, level, number);
  const isStream = socket instanceof ConnectionSocket;
  const encode = (...values: readonly number[]): Buffer => Buffer.from(Int32Array.from(values).buffer);
  if (typeof option === 'number') return option;
  if (option === 'SO_ERROR') return encode(-socket.takeError());
  if (option === 'SO_TYPE') return encode(socket.socketType);
  if (option === 'SO_DOMAIN') return encode(socket.family);
  if (option === 'SO_PROTOCOL')
    return encode(socket.family === AF.UNIX ? 0 : isStream ? IPPROTO_TCP : IPPROTO_UDP);
  if (option === 'SO_ACCEPTCONN') return encode(Number(isStream && socket.state === 'listening'));
  if (option === 'SO_LINGER') return encode(Number(socket.linger !== null), socket.linger ?? 0);
  return encode(socket.options[option]);
}

/** Sets an option. Returns 0 or a negated errno. */
export function setOption(
  process: LinuxProcess,
  socket: Socket,
  level: number,
  number: number,
  bytes: Buffer,
): number {
  const option = optionOf(process, socket, level, number);
  if (typeof option === 'number') return option;
  if (bytes.length < (option === 'SO_LINGER' ? 8 : 4)) return ERRNO.EINVAL;
  const value = bytes.readInt32LE(0);
  if (option === 'SO_LINGER') {
    socket.linger = value === 0 ? null : bytes.readInt32LE(4);
    return 0;
  }
  if (!(option in socket.options)) return ERRNO.ENOPROTOOPT;
  const max = MAX_VALUES[option];
  if (max !== undefined && (value < 1 || value > max)) return ERRNO.EINVAL;
  const minBytes = MIN_BUFFERS[option];
  // Linux doubles the size of a buffer.
  socket.options[option as IntegerOption] = minBytes === undefined ? value : Math.max(minBytes, 2 * value);
  socket.applyOptions();
  return 0;
}

function optionOf(process: LinuxProcess, socket: Socket, level: number, number: number): Option | number {
  if (level === IPPROTO_TCP && socket.family === AF.UNIX) return ERRNO.EOPNOTSUPP;
  if (level === IPPROTO_TCP && !(socket instanceof ConnectionSocket)) return ERRNO.ENOPROTOOPT;
  if (level === IPPROTO_IPV6 && socket.family === AF.INET) return ERRNO.ENOPROTOOPT;
  if (level === IPPROTO_UDP && number === UDP_SEGMENT) return ERRNO.ENOPROTOOPT;
  return (
    OPTIONS[level]?.[number] ??
    process.unsimulated(
      `the ${LEVELS[level] ?? `level ${level}`} option ${number} of a socket`,
      ERRNO.ENOPROTOOPT,
    )
  );
}
