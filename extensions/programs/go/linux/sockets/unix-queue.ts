import type { Description } from '../description.ts';
import type { Address } from './address.ts';
import type { Arrival } from './socket.ts';

/** What one call has sent to a Unix socket. */
export interface UnixMessage {
  bytes: Buffer;
  readonly sender: Address;
  /** The open files that `SCM_RIGHTS` passes. The message holds a reference to each. */
  rights: readonly Description[];
}

/** The messages that a Unix socket has yet to read. */
export class UnixQueue {
  /** The number of their bytes. */
  length = 0;
  private readonly messages: UnixMessage[] = [];
  /** Whether each call reads one message, in place of a stream of bytes. */
  private readonly keepsBounds: boolean;

  constructor(keepsBounds: boolean) {
    this.keepsBounds = keepsBounds;
  }

  get isEmpty(): boolean {
    return this.messages.length === 0;
  }

  /** Adds a copy of the bytes. */
  push(bytes: Buffer, sender: Address, rights: readonly Description[]): void {
    for (const each of rights) each.retain();
    this.messages.push({ bytes: Buffer.from(bytes), sender, rights });
    this.length += bytes.length;
  }

  /** Reads from the oldest messages, and returns the number of bytes. A stream is read up to its first passed files. */
  read(into: Buffer, isPeek: boolean, arrival: Arrival): number {
    let [count, done] = [0, 0];
    for (const message of this.messages) {
      const { bytes, sender, rights } = message;
      const copied = bytes.copy(into, count);
      count += copied;
      arrival.sender = sender;
      arrival.isTruncated = this.keepsBounds && copied < bytes.length;
      if (!isPeek) {
        const taken = this.keepsBounds ? bytes.length : copied;
        [arrival.rights, message.rights, message.bytes] = [rights, [], bytes.subarray(taken)];
        this.length -= taken;
        done += Number(taken === bytes.length);
      }
      if (this.keepsBounds || rights.length > 0 || count === into.length) break;
    }
    this.messages.splice(0, done);
    return count;
  }

  /** Drops all messages. */
  clear(): void {
    for (const { rights } of this.messages.splice(0)) for (const each of rights) each.release();
    this.length = 0;
  }
}
