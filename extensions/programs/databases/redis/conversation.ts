import { CommandReader, ValueReader } from './protocol.ts';
import type { ParsedValue, Value } from './protocol.ts';

/** An executed command with its arguments, and the server's reply. */
export interface CompletedCommand {
  readonly command: readonly string[];
  readonly reply: Value;
}

/** The kinds of Pub/Sub messages, which are not replies to a command. */
const MESSAGES = new Set(['message', 'pmessage', 'smessage']);
const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/;

/** Matches a server's replies to one client's commands. Replies arrive in the order of the commands. */
export class Conversation {
  private readonly commandReader = new CommandReader();
  private readonly replyReader = new ValueReader();
  private readonly waiting: (readonly string[])[] = [];
  /** The commands of a transaction that are queued for `EXEC`. */
  private queued: (readonly string[])[] = [];
  /** Whether `MULTI` has begun a transaction. Outside of one, `QUEUED` is an ordinary value. */
  private isQueuing = false;
  /** Whether the client has used Pub/Sub in RESP2, where messages look like any other array. */
  private hasArrayMessages = false;

  /** Whether commands are queued for `EXEC`. */
  get isInTransaction(): boolean {
    return this.queued.length > 0;
  }

  /** Processes data from the client, and returns the commands that are now complete. */
  fromClient(data: Buffer): readonly (readonly string[])[] {
    const commands = this.commandReader.take(data);
    this.waiting.push(...commands);
    return commands;
  }

  /** Processes data from the server, and returns the commands that it has completed. */
  fromServer(data: Buffer): readonly CompletedCommand[] {
    return this.replyReader.take(data).flatMap((found) => this.matchReply(found));
  }

  private matchReply({ value, isPushed }: ParsedValue): readonly CompletedCommand[] {
    const kind = Array.isArray(value) ? String(value[0]) : '';
    const [next] = this.waiting;
    const name = next?.[0]?.toLowerCase() ?? '';
    this.hasArrayMessages ||= !isPushed && SUBSCRIPTION.test(name);
    const isPubSub = this.hasArrayMessages && (MESSAGES.has(kind) || SUBSCRIPTION.test(kind));
    // A subscription command gets one reply for each channel.
    if ((isPushed || isPubSub) && name !== kind) return [];
    if (next === undefined) return [];
    this.waiting.shift();
    this.isQueuing ||= name === 'multi';
    if (this.isQueuing && value === 'QUEUED') {
      this.queued.push(next);
      return [];
    }
    if (name !== 'exec' && name !== 'discard') return [{ command: next, reply: value }];
    const { queued } = this;
    this.queued = [];
    this.isQueuing = false;
    // EXEC returns null if a watched key has changed.
    return Array.isArray(value)
      ? queued.map((command, at) => ({ command, reply: (value as readonly Value[])[at] ?? null }))
      : [{ command: next, reply: value }];
  }
}
