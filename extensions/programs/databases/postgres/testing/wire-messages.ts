import { encodeMessage } from '../messages.ts';
import type { Message } from '../messages.ts';

/** Builds messages from texts. The first character of each is its type, and each further one is a byte of its body. */
export function messages(...texts: readonly string[]): Message[] {
  return texts.map((text) => ({ kind: text.charAt(0), body: Buffer.from(text.slice(1), 'latin1') }));
}

/** Encodes the {@link messages} of these texts. */
export function wire(...texts: readonly string[]): Buffer {
  return Buffer.concat(messages(...texts).map(encodeMessage));
}

/** Encodes a startup packet that consists of 32-bit numbers. */
export function startupPacket(...numbers: readonly number[]): Buffer {
  return Buffer.from(Int32Array.of(4 + 4 * numbers.length, ...numbers).buffer).swap32();
}

/** The codes of the startup packets that do not log in. */
export const REQUEST = { cancel: 80_877_102, tls: 80_877_103, gssapi: 80_877_104 };
