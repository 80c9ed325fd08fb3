import { setTimeout as wait } from 'node:timers/promises';
import { always, operation } from 'lockstep/assert';
import { StoreClient } from './store-client.ts';
import type { Outcome } from './store-client.ts';

/*
 * Reads and writes the store of the controllers, and records what it sees. Writes go through a session, so that they can be
 * repeated until their outcome is known.
 */

/** Several clients read and write these, each value once. */
const SHARED = [7, 8];
/** Each of the others is written once, if at all: the client that has written it finds it again. */
const KEYS = 10_000;

const ATTEMPTS = 8;
const MAX_PAUSE_MS = 300;

/** What this client has written for good, by key. */
const written = new Map<number, number>();

const random = (below: number): number => Math.floor(Math.random() * below);

/** One user of the store: what it asks for, it asks for one after the other. */
class User {
  private readonly client = new StoreClient();
  /** Null: it needs another one. */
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
    const outcome = await this.client.ask('GET', `/store/${key}`);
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

  /** Writes a key that has no value yet. */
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

  /** Repeats a change until its outcome is known, or for some time. */
  private async change(key: number, value: number, condition: string): Promise<Outcome> {
    if (this.session === null && !(await this.open())) return { kind: 'refused' };
    this.sequence += 1;
    const path = `/store/${key}?session=${this.session}&sequence=${this.sequence}${condition}`;
    let isCertain = true;
    for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
      const outcome = await this.client.ask('PUT', path, String(value));
      if (outcome.kind === 'done') return outcome;
      if (outcome.kind === 'unknown') isCertain = false;
      await wait(random(MAX_PAUSE_MS));
    }
    this.session = null;
    return { kind: isCertain ? 'refused' : 'unknown' };
  }

  private async open(): Promise<boolean> {
    const outcome = await this.client.ask('POST', '/sessions');
    if (outcome.kind !== 'done') return false;
    this.session = Number(outcome.data['session']);
    this.sequence = 0;
    return true;
  }
}

for (let user = 0; user < 2; user += 1) void new User().run();
