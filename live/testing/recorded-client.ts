import { setTimeout as sleep } from 'node:timers/promises';
import type { CompareAndSetInput, HistoryEvent, Scalar } from '../../sim/index.ts';
import type { ClientConnection, Reply } from './client-connection.ts';

/** What clients have asked the store for, and what it has answered. */
export type StoreEvent = HistoryEvent<CompareAndSetInput, Scalar>;

/** One request, which may have been repeated. Times are those of `performance.now()`. */
export interface Attempt {
  readonly client: string;
  readonly sentAt: number;
  readonly endedAt: number;
  /** Whether it was served; otherwise it was refused, or its connection was closed. */
  readonly isServed: boolean;
}

/** What several clients have in common. */
export interface ClientRecord {
  /** Those that they use. */
  readonly keys: readonly number[];
  readonly history: StoreEvent[];
  readonly attempts: Attempt[];
}

/** What a client does. */
export interface ClientHabits {
  readonly name: string;
  /** Whether it has a session, and repeats what was not answered. Otherwise it goes on with something else. */
  readonly repeats: boolean;
  readonly onlyReads?: true;
}

type Connection = Pick<ClientConnection, 'ask' | 'close'>;

/** From an answer to the next request, and after a refusal. */
const PAUSE_MS = 20;
const BACKOFF_MS = [50, 100] as const;

/** A client that is stopped still repeats its last operation for this long: the leader may be changing just then. */
const FINISHING_MS = 30_000;

/** A controller that refuses a request for one of these reasons has not applied it. */
const NOT_APPLIED = ['NOT_LEADER', 'CLUSTER_NO_LEADER', 'BUSY'];

/** A client of the store that does one thing after the other, and records it. */
export class RecordedClient {
  private readonly connection: Connection;
  private readonly habits: ClientHabits;
  private readonly record: ClientRecord;
  /** By key, what it has last read. */
  private readonly seen = new Map<number, Scalar>();
  private session = 0;
  private sequence = 0;
  private stoppedAt: number | null = null;
  private working: Promise<void> = Promise.resolve();

  constructor(connection: Connection, habits: ClientHabits, record: ClientRecord) {
    this.connection = connection;
    this.habits = habits;
    this.record = record;
  }

  /** Goes on until it is stopped. `first`: the first value that it writes; no two clients write the same. */
  work(first: number): void {
    const { keys } = this.record;
    const ask = async (): Promise<void> => {
      for (let count = 0; this.stoppedAt === null; count += 1) {
        const key = keys[Math.floor(count / 4) % keys.length] ?? 0;
        const choice = this.habits.onlyReads === true ? 0 : count % 4;
        const { kind } = await this.perform(inputFor(choice, key, first + count, this.seen.get(key)));
        await sleep(kind === 'ok' ? PAUSE_MS : backoff());
      }
    };
    this.working = ask();
  }

  /** Resolves when it has ended what it does. */
  async stop(): Promise<void> {
    this.stoppedAt = performance.now();
    await this.working;
    this.connection.close();
  }

  /** Does this one thing. */
  async perform(input: CompareAndSetInput): Promise<Outcome> {
    const { name: process } = this.habits;
    this.record.history.push({ kind: 'invoke', process, input });
    const outcome = await this.ask(input);
    this.record.history.push({ ...outcome, process });
    if (outcome.kind === 'ok' && input.kind === 'read') this.seen.set(Number(input.key), outcome.output);
    return outcome;
  }

  private async ask(input: CompareAndSetInput): Promise<Outcome> {
    const isWrite = input.kind !== 'read';
    if (isWrite && this.habits.repeats) {
      while (this.session === 0) {
        const { json } = await this.attempt('POST', '/sessions');
        this.session = (json as { data?: { session: number } } | null)?.data?.session ?? 0;
        if (this.session !== 0) this.sequence = 0;
        else if (this.givesUp()) return { kind: 'fail' };
        else await sleep(backoff());
      }
      this.sequence += 1;
    }
    let outcome: Outcome = { kind: 'fail' };
    for (;;) {
      const reply = await this.attempt(...this.requestFor(input));
      const next = outcomeOf(input, reply);
      // What was unknown once stays so until it is answered.
      outcome = outcome.kind === 'info' && next.kind === 'fail' ? outcome : next;
      if (reply.status === 409) {
        this.session = 0;
        return { kind: 'info' };
      }
      if (outcome.kind === 'ok' || !this.habits.repeats || this.givesUp()) return outcome;
      await sleep(backoff());
    }
  }

  private givesUp(): boolean {
    return this.stoppedAt !== null && performance.now() - this.stoppedAt > FINISHING_MS;
  }

  private requestFor(input: CompareAndSetInput): readonly [string, string, string?] {
    const path = `/store/${input.key ?? 0}`;
    if (input.kind === 'read') return ['GET', path];
    const query = new URLSearchParams();
    if (this.habits.repeats) {
      query.set('session', String(this.session));
      query.set('sequence', String(this.sequence));
    }
    if (input.kind === 'compare-and-set') query.set('expected', String(input.from));
    return ['PUT', `${path}?${query.toString()}`, String(input.kind === 'write' ? input.value : input.to)];
  }

  private async attempt(method: string, path: string, body?: string): Promise<Reply> {
    const sentAt = performance.now();
    const reply = await this.connection.ask(method, path, body);
    const { name: client } = this.habits;
    const isServed = reply.status === 200;
    this.record.attempts.push({ client, sentAt, endedAt: performance.now(), isServed });
    return reply;
  }
}

/** What an operation has come to: see {@link HistoryEvent}. */
type Outcome =
  | { readonly kind: 'ok'; readonly output: Scalar }
  | { readonly kind: 'fail' }
  | { readonly kind: 'info' };

function inputFor(choice: number, key: number, value: number, seen: Scalar | undefined): CompareAndSetInput {
  if (choice === 1) return { kind: 'write', key, value };
  return choice === 3 && seen !== undefined
    ? { kind: 'compare-and-set', key, from: seen, to: value }
    : { kind: 'read', key };
}

function outcomeOf({ kind }: CompareAndSetInput, { status, json, isSent }: Reply): Outcome {
  const { data, error } = (json ?? {}) as {
    data?: { value?: Scalar; swapped?: boolean };
    error?: { code: string };
  };
  if (status === 200 && data !== undefined) {
    if (kind === 'read') return { kind: 'ok', output: data.value ?? null };
    return { kind: 'ok', output: kind === 'write' ? null : data.swapped === true };
  }
  const isKnown = kind === 'read' || !isSent || NOT_APPLIED.includes(error?.code ?? '');
  return { kind: isKnown ? 'fail' : 'info' };
}

function backoff(): number {
  const [least, most] = BACKOFF_MS;
  return least + Math.random() * (most - least);
}
