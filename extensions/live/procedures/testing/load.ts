import { setTimeout as sleep } from 'node:timers/promises';
import type { Site } from './site.ts';

const WRITERS = 3;
const PAUSE_MS = 150;
const PARALLEL_READS = 32;

/** The number of keys in a controller's store. */
const KEYS = 10_000;

/** The keys whose writes had been acknowledged at some time. */
export type Checkpoint = ReadonlySet<number>;

/** Clients that keep writing new keys through all running members, and remember which writes were acknowledged. */
export class Load {
  private readonly site: Site;
  private readonly writers: readonly Promise<void>[];
  private acknowledged = new Set<number>();
  private readonly failed = new Set<number>();
  private nextKey = 0;
  private isStopped = false;

  constructor(site: Site) {
    this.site = site;
    this.writers = Array.from({ length: WRITERS }, () => this.keepWriting());
  }

  checkpoint(): Checkpoint {
    return new Set(this.acknowledged);
  }

  /** Expects only the writes of a checkpoint from now on. Call it only where the manual says that the others are lost. */
  returnTo(checkpoint: Checkpoint): void {
    this.acknowledged = new Set(checkpoint);
  }

  /** Waits until each of the members has acknowledged a new write. */
  async writeThrough(...names: readonly string[]): Promise<void> {
    for (const name of names) await this.site.until(`a write through ${name}`, () => this.write(name));
  }

  /** Waits until a write that only the next version of a service knows has failed through a member. */
  async failThrough(name: string): Promise<void> {
    await this.site.until(`a failed write through ${name}`, async () => {
      const key = this.nextKey++;
      const text = await this.site.send(name, `PUT /next-version/${key}`, String(key));
      return text?.includes('COMMAND_FAILED') === true && this.failed.add(key).has(key);
    });
  }

  /** Returns the keys of the acknowledged writes that a member does not read back, and of the failed ones that it does. */
  async lostAt(name: string): Promise<readonly number[]> {
    const lost: number[] = [];
    const read = (key: number): Promise<void> =>
      this.site.until(`a read through ${name}`, async () => {
        const text = await this.site.send(name, `GET /store/${key}`);
        if (text === null) return false;
        if (
          (JSON.parse(text) as { data: { value: unknown } }).data.value !==
          (this.failed.has(key) ? null : key)
        )
          lost.push(key);
        return true;
      });
    const keys = [...this.acknowledged, ...this.failed];
    while (keys.length > 0) await Promise.all(keys.splice(0, PARALLEL_READS).map(read));
    return lost;
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.writers);
  }

  private async keepWriting(): Promise<void> {
    while (!this.isStopped) {
      const { running } = this.site;
      const name = running[this.nextKey % running.length];
      if (name !== undefined) await this.write(name);
      await sleep(PAUSE_MS);
    }
  }

  private async write(name: string): Promise<boolean> {
    const key = this.nextKey++;
    if (key >= KEYS) throw new Error('the test has used all keys of the store');
    const isAcknowledged = (await this.site.send(name, `PUT /store/${key}`, String(key))) !== null;
    if (isAcknowledged) this.acknowledged.add(key);
    return isAcknowledged;
  }
}
