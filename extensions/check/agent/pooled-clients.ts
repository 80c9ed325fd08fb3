import type { EventEmitter } from 'node:events';
import { contexts } from './context.ts';

/** A pool of `pg`. It has no public way to drop a client other than that client's `release`. */
interface Pool {
  readonly _clients: readonly EventEmitter[];
  readonly _idle: readonly { readonly client: EventEmitter }[];
  _remove(client: EventEmitter): void;
  _pulseQueue(): void;
}

const isPool = (emitter: object): emitter is Pool =>
  ['_clients', '_idle', '_remove', '_pulseQueue'].every((name) => name in emitter);

/**
 * Tracks the clients that copies of requests take from the pools of `pg`. Such a pool never reclaims a client, even a
 * broken one, so later tests would wait forever for those that the copies have not released.
 */
export class PooledClients {
  /** The clients that a copy was the last to take. */
  private readonly pools = new Map<EventEmitter, Pool>();

  /** Handles the event `acquire` of any emitter. */
  acquired(emitter: object, client: EventEmitter): void {
    if (!isPool(emitter)) return;
    if (contexts.getStore()?.isCopy === true) this.pools.set(client, emitter);
    else this.pools.delete(client);
  }

  /**
   * Closes the clients that copies still hold, frees their places in the pool, and returns whether there were any. It
   * does not call `release`, which throws the second time: a slow copy or the teardown of an ORM may still call that.
   */
  evict(): boolean {
    const held = [...this.pools].filter(
      ([client, { _clients, _idle }]) =>
        _clients.includes(client) && !_idle.some((idle) => idle.client === client),
    );
    this.pools.clear();
    for (const [client, pool] of held) {
      client.on('error', () => undefined);
      pool._remove(client);
      pool._pulseQueue();
    }
    return held.length > 0;
  }
}
