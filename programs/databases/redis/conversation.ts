import { CommandReader, ValueReader } from './protocol.ts';
import type { ParsedValue, Value } from './protocol.ts';

/** A command that the server has carried out, with its words, and what it has answered. */
export interface CompletedCommand {
  readonly command: readonly string[];
  readonly answer: Value;
}

/** What a channel says, and what the server says of a subscription. */
const MESSAGES = new Set(['message', 'pmessage', 'smessage']);
const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/;

/** What a client and the server say to each other: answers come in the order of the commands. */
export class Conversation {
  private readonly commandReader = new CommandReader();
  private readonly replyReader = new ValueReader();
  private readonly waiting: (readonly string[])[] = [];
  /** The commands of a transaction that is not carried out yet. */
  private queued: (readonly string[])[] = [];

  /** Whether commands are queued for `EXEC`. */
  get isInTransaction(): boolean {
    return this.queued.length > 0;
  }

  /** The client has sent data. Returns the commands that are whole now. */
  fromClient(data: Buffer): readonly (readonly string[])[] {
    const commands = this.commandReader.take(data);
    this.waiting.push(...commands);
    return commands;
  }

  /** The server has answered. Returns what it has carried out. */
  fromServer(data: Buffer): readonly CompletedCommand[] {
    return this.replyReader.take(data).flatMap((found) => this.matchReply(found));
  }

  private matchReply({ value, isPushed }: ParsedValue): readonly CompletedCommand[] {
    const kind = Array.isArray(value) ? String(value[0]) : '';
    const [next] = this.waiting;
    const name = next?.[0]?.toLowerCase() ?? '';
    if (MESSAGES.has(kind)) return [];
    // There is one for each channel.
    if ((isPushed || SUBSCRIPTION.test(kind)) && name !== kind) return [];
    if (next === undefined) return [];
    this.waiting.shift();
    if (value === 'QUEUED') {
      this.queued.push(next);
      return [];
    }
    if (name !== 'exec' && name !== 'discard') return [{ command: next, answer: value }];
    const { queued } = this;
    this.queued = [];
    // Null: something that was watched has changed.
    return Array.isArray(value)
      ? queued.map((command, at) => ({ command, answer: (value as readonly Value[])[at] ?? null }))
      : [{ command: next, answer: value }];
  }
}
