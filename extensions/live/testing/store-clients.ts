import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HistoryEvent, KeyValueInput, Scalar } from '../../../sim/index.ts';
import { INITIAL_MEMBERS } from './store-cluster.ts';
import type { StoreCluster } from './store-cluster.ts';

const CLIENTS = 8;

/**
 * The delay between a response and the next request, in milliseconds. `BACKOFF_MS` is the delay after a
 * failed request.
 */
const PAUSE_MS = 10;
const BACKOFF_MS = 50;

/**
 * The number of keys that the clients share at a time, before they move on to new ones. The last write to
 * each of many keys is thus never overwritten, and its loss would show at the end.
 */
const KEYS_AT_A_TIME = 3;
const OPERATIONS_PER_KEY = 50;

/** Clients that write and read through all members of a {@link StoreCluster}, and record their operations. */
export class StoreClients {
  readonly history: HistoryEvent<KeyValueInput, Scalar>[] = [];
  private readonly cluster: StoreCluster;
  private readonly working: readonly Promise<void>[];
  private readonly keys = new Set<string>();
  /**
   * For each member, the number of acknowledged writes that were sent since the last call of `waitForWrites`.
   */
  private acknowledged = new Map<string, number>();
  private operations = 0;
  private isStopped = false;

  constructor(cluster: StoreCluster) {
    this.cluster = cluster;
    this.working = Array.from({ length: CLIENTS }, (_, client) => this.work(client));
  }

  /** Waits until each initial member has acknowledged `writes` writes that are sent after this call. */
  waitForWrites(writes: number): Promise<void> {
    this.acknowledged = new Map();
    return this.cluster.until(
      () => INITIAL_MEMBERS.every((name) => (this.acknowledged.get(name) ?? 0) >= writes),
      'not all members acknowledge writes',
    );
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.working);
  }

  /** Reads every key that was used. */
  async readAll(): Promise<void> {
    for (const key of this.keys)
      await this.cluster.until(() => this.perform(CLIENTS, { kind: 'get', key }), `${key} cannot be read`);
  }

  private async work(client: number): Promise<void> {
    while (!this.isStopped) {
      this.operations += 1;
      const key = `key${Math.floor(this.operations / OPERATIONS_PER_KEY) + randomInt(KEYS_AT_A_TIME)}`;
      this.keys.add(key);
      const input: KeyValueInput =
        randomInt(2) === 0 ? { kind: 'get', key } : { kind: 'put', key, value: String(this.operations) };
      await sleep((await this.perform(client, input)) ? PAUSE_MS : BACKOFF_MS);
    }
  }

  /** Sends an operation to a random serving member, and records it. Returns whether it succeeded. */
  private async perform(process: number, input: KeyValueInput): Promise<boolean> {
    const { acknowledged, history } = this;
    const { serving } = this.cluster;
    const member = serving[Math.floor(Math.random() * serving.length)];
    if (member === undefined) return false;
    history.push({ kind: 'invoke', process, input });
    const output = await sendOperation(this.cluster.port(member), input);
    if (output === undefined) {
      // A write without a response may have been applied, or may still be.
      history.push({ kind: input.kind === 'get' ? 'fail' : 'info', process });
      return false;
    }
    history.push({ kind: 'ok', process, output });
    if (input.kind === 'put') acknowledged.set(member, (acknowledged.get(member) ?? 0) + 1);
    return true;
  }
}

/**
 * Sends one operation to a member. Resolves with the value read, with null for a missing key or a write, and
 * with undefined if the member failed or refused.
 */
async function sendOperation(port: number, input: KeyValueInput): Promise<Scalar | undefined> {
  const options = input.kind === 'get' ? {} : { method: 'PUT', body: String(input.value) };
  try {
    const response = await fetch(`http://127.0.0.1:${port}/${input.key}`, options);
    const text = await response.text();
    if (input.kind !== 'get') return response.status === 204 ? null : undefined;
    if (response.status === 404) return null;
    return response.status === 200 ? text : undefined;
  } catch {
    return undefined;
  }
}
