import { encodePacket } from '../protocol.ts';

/** Encodes consecutive packets. Each character of a body is one byte. */
export function packets(first: number, ...bodies: readonly string[]): Buffer {
  return Buffer.concat(
    bodies.map((body, at) => encodePacket({ sequence: first + at, body: Buffer.from(body, 'latin1') })),
  );
}

/** Encodes an OK packet. The lowest bit of `status` is set within a transaction. */
export function okPacket(changed = 0, status = 0): Buffer {
  return packets(1, String.fromCodePoint(0, changed, 0, status, 0, 0, 0));
}

export function errorPacket(code: number, message: string): Buffer {
  return packets(1, `\xff${String.fromCodePoint(code & 0xff, code >> 8)}#HY000${message}`);
}

/** Encodes a result set with one integer column. `rest` are its rows and EOF packets. */
export function resultSet(...rest: readonly string[]): Buffer {
  return packets(1, '\x01', '\x03def\0\0\0\x01n\0\x0c\0\0\0\0\0\0\x03', ...rest);
}
