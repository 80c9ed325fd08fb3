import { setTimeout as wait } from 'node:timers/promises';
import { always, operation } from 'lockstep/assert';
import { StoreClient } from './store-client.ts';
import type { Outcome } from './store-client.ts';

/*
 * This program reads and writes the controllers' store, and records its operations. Writes use a session, so
 * that they can be retried until their outcome is known.
 */

/** The keys that several clients read and write. Each value is written only once. */
const SHARED = [7, 8];
/**
 * The number of keys from which clients choose. Apart from the few keys in `SHARED`, each is written at most
 * once, so the client that wrote it must read the same value back.
 */
const KEYS = 10_000;

const ATTEMPTS = 8;
const MAX_PAUSE_MS = 300;

/** The values that this client has written to unshared keys, by key. */
const written = new Map<number, number>();

const random = (below: number): number => Math.floor(Math.random() * below);

/** One user of the store, which performs its operations sequentially. */
class User {
  private readonly client = new StoreClient();
  /** The user's session id, or null if a new session must be opened. */
  private session: number | null = null;
  private sequence = 0;

  async run(): Promise<never> {
    for (;;) {
      await wait(random(MAX_PAUSE_MS));
      const chosen = random(10);
      if (chosen < 4) await this.write(SHARED[random(SHARED.length)] ?? 0);
      else if (chosen < 5) await this.claim(random(KEYS));
      else if (chosen < 8 || written.size === 0) await this.read(SHARED[random(SHARED.length)] ?? 0);
      else await this.read([...written.keys()][random(written.size)] ?? 0);
    }
  }

  private async read(key: number): Promise<void> {
    const read = operation({ kind: 'read', key });
    const outcome = await this.client.send('GET', `/store/${key}`);
    if (outcome.kind !== 'done') {
      read.fail();
      return;
    }
    const { value } = outcome.data;
    const own = written.get(key);
    if (own !== undefined) always('what was acknowledged is kept', value === own, { key, own, value });
    read.ok(value);
  }

  private async write(key: number): Promise<void> {
    const value = random(2 ** 48);
    const write = operation({ kind: 'write', key, value });
    const { kind } = await this.change(key, value, '');
    if (kind === 'done') write.ok();
    if (kind === 'refused') write.fail();
  }

  /** Writes a key with compare-and-set, so that it succeeds only if the key has no value yet. */
  private async claim(key: number): Promise<void> {
    if (SHARED.includes(key)) return;
    const value = random(2 ** 48);
    const claim = operation({ kind: 'compare-and-set', key, from: null, to: value });
    const outcome = await this.change(key, value, '&expected=null');
    if (outcome.kind === 'done') {
      const { swapped } = outcome.data;
      if (swapped === true) written.set(key, value);
      claim.ok(swapped);
    }
    if (outcome.kind === 'refused') claim.fail();
  }

  /** Retries a write until it succeeds or the attempts run out, and returns its outcome. */
  private async change(key: number, value: number, condition: string): Promise<Outcome> {
    if (this.session === null && !(await this.open())) return { kind: 'refused' };
    this.sequence += 1;
    const path = `/store/${key}?session=${this.session}&sequence=${this.sequence}${condition}`;
    let isCertain = true;
    for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
      const outcome = await this.client.send('PUT', path, String(value));
      if (outcome.kind === 'done') return outcome;
      if (outcome.kind === 'unknown') isCertain = false;
      await wait(random(MAX_PAUSE_MS));
    }
    this.session = null;
    return { kind: isCertain ? 'refused' : 'unknown' };
  }

  private async open(): Promise<boolean> {
    const outcome = await this.client.send('POST', '/sessions');
    if (outcome.kind !== 'done') return false;
    this.session = Number(outcome.data['session']);
    this.sequence = 0;
    return true;
  }
}

for (let user = 0; user < 2; user += 1) void new User().run();
