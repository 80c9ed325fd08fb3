import { setTimeout as sleep } from 'node:timers/promises';
import type { CompareAndSetInput, HistoryEvent, Scalar } from '../../../sim/index.ts';
import type { ClientConnection, Reply } from './client-connection.ts';

/** An event in the history of the clients' operations on the store: an invocation or its completion. */
export type StoreEvent = HistoryEvent<CompareAndSetInput, Scalar>;

/**
 * One HTTP request of a client. A retried operation has several. Times are readings of `performance.now()`.
 */
export interface Attempt {
  readonly client: string;
  readonly sentAt: number;
  readonly endedAt: number;
  /** Whether the request was served, rather than refused or left without a response. */
  readonly isServed: boolean;
}

/** The keys, history and attempts that several test clients share. */
export interface ClientRecord {
  /** The keys that the clients read and write. */
  readonly keys: readonly number[];
  readonly history: StoreEvent[];
  readonly attempts: Attempt[];
}

/** The name and behavior of a test client. */
export interface ClientProfile {
  readonly name: string;
  /**
   * Whether the client uses a session and retries failed operations. Otherwise it continues with the next
   * operation.
   */
  readonly repeats: boolean;
  readonly onlyReads?: true;
}

type Connection = Pick<ClientConnection, 'send' | 'close'>;

/**
 * The delay between a successful response and the next request, in milliseconds. `BACKOFF_MS` is the range of
 * delays after a failure.
 */
const PAUSE_MS = 20;
const BACKOFF_MS = [50, 100] as const;

/**
 * How long a stopped client keeps retrying its last operation, in milliseconds. The leader may be changing
 * just when it is stopped.
 */
const FINISHING_MS = 30_000;

/** The error codes that guarantee that a request was not applied. */
const NOT_APPLIED = ['NOT_LEADER', 'CLUSTER_NO_LEADER', 'BUSY'];

/** A client of the store that performs one operation at a time, and records each in the shared history. */
export class RecordedClient {
  private readonly connection: Connection;
  private readonly profile: ClientProfile;
  private readonly record: ClientRecord;
  /** The value that this client last read from each key. */
  private readonly seen = new Map<number, Scalar>();
  private session = 0;
  private sequence = 0;
  private stoppedAt: number | null = null;
  private working: Promise<void> = Promise.resolve();

  constructor(connection: Connection, profile: ClientProfile, record: ClientRecord) {
    this.connection = connection;
    this.profile = profile;
    this.record = record;
  }

  /**
   * Starts performing operations until the client is stopped. Written values count up from `first`, which
   * must keep them distinct from those of other clients.
   */
  work(first: number): void {
    const { keys } = this.record;
    const loop = async (): Promise<void> => {
      for (let count = 0; this.stoppedAt === null; count += 1) {
        const key = keys[Math.floor(count / 4) % keys.length] ?? 0;
        const choice = this.profile.onlyReads === true ? 0 : count % 4;
        const { kind } = await this.perform(inputFor(choice, key, first + count, this.seen.get(key)));
        await sleep(kind === 'ok' ? PAUSE_MS : backoff());
      }
    };
    this.working = loop();
  }

  /** Stops the client, and resolves when its current operation has finished. */
  async stop(): Promise<void> {
    this.stoppedAt = performance.now();
    await this.working;
    this.connection.close();
  }

  /** Performs one operation, and records its invocation and outcome. */
  async perform(input: CompareAndSetInput): Promise<Outcome> {
    const { name: process } = this.profile;
    this.record.history.push({ kind: 'invoke', process, input });
    const outcome = await this.execute(input);
    this.record.history.push({ ...outcome, process });
    if (outcome.kind === 'ok' && input.kind === 'read') this.seen.set(Number(input.key), outcome.output);
    return outcome;
  }

  private async execute(input: CompareAndSetInput): Promise<Outcome> {
    const isWrite = input.kind !== 'read';
    if (isWrite && this.profile.repeats) {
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
      // Once an attempt's outcome is unknown, the operation stays unknown until an attempt succeeds.
      outcome = outcome.kind === 'info' && next.kind === 'fail' ? outcome : next;
      if (reply.status === 409) {
        this.session = 0;
        return { kind: 'info' };
      }
      if (outcome.kind === 'ok' || !this.profile.repeats || this.givesUp()) return outcome;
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
    if (this.profile.repeats) {
      query.set('session', String(this.session));
      query.set('sequence', String(this.sequence));
    }
    if (input.kind === 'compare-and-set') query.set('expected', String(input.from));
    return ['PUT', `${path}?${query.toString()}`, String(input.kind === 'write' ? input.value : input.to)];
  }

  private async attempt(method: string, path: string, body?: string): Promise<Reply> {
    const sentAt = performance.now();
    const reply = await this.connection.send(method, path, body);
    const { name: client } = this.profile;
    const isServed = reply.status === 200;
    this.record.attempts.push({ client, sentAt, endedAt: performance.now(), isServed });
    return reply;
  }
}

/**
 * The outcome of an operation: succeeded (`ok`), certainly failed (`fail`), or unknown (`info`). See
 * {@link HistoryEvent}.
 */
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
  const [min, max] = BACKOFF_MS;
  return min + Math.random() * (max - min);
}
