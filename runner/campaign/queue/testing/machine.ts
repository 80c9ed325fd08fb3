import { expect } from 'vitest';
import { FakeBackend, resultOf } from '../../../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../../../cli/testing/sandbox.ts';
import { fakeThreads } from '../../../testing/fake-threads.ts';

/** A machine that shares campaigns with others. Its runs come out as the test says: seed 7 fails. */
export class Machine extends Sandbox {
  readonly backend = new FakeBackend();
  private readonly url: string;
  private work: Promise<unknown> = Promise.resolve();

  constructor(url: string) {
    super();
    this.url = url;
    this.backend.outcome = (seed) => resultOf(seed, seed === 7);
    // A worker takes one job more than it has threads.
    this.startThreads = (options) =>
      fakeThreads(this.host(), this.backend, { schedule: (task) => task })({
        ...options,
        size: options.size + 1,
      });
  }

  /** Starts a campaign whose runs others make. */
  start(...argv: string[]): Promise<number> {
    return this.run(this.backend, ...argv, '--queue', this.url);
  }

  /** Begins to work for others. */
  begin(): this {
    this.work = this.run(this.backend, 'worker', '--queue', this.url);
    return this;
  }

  /** Stops that. */
  async leave(): Promise<void> {
    this.pressCtrlC();
    await this.work;
  }

  async says(text: string): Promise<void> {
    await expect.poll(() => this.stdout, { timeout: 20_000 }).toContain(text);
  }

  /** The document of the last command, without durations, rates and paths. */
  get document(): unknown {
    const document: unknown = JSON.parse(this.stdout, (key, value: unknown) => {
      const differs = ['eventsPerSecond', 'virtualPerReal', 'realMs', 'files', 'rerun', 'page'];
      return differs.includes(key) ? undefined : value;
    });
    return document;
  }
}
