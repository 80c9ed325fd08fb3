import { expect } from 'vitest';
import { FakeBackend, resultOf } from '../../../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../../../cli/testing/sandbox.ts';
import { fakeThreads } from '../../../testing/fake-threads.ts';

/** A fake machine for tests of queued campaigns. Its runs are scripted: only seed 7 fails. */
export class QueueMachine extends Sandbox {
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

  /** Starts a campaign whose runs other machines execute. */
  start(...argv: string[]): Promise<number> {
    return this.run(this.backend, ...argv, '--queue', this.url);
  }

  /** Starts a worker on this machine. */
  begin(): this {
    this.work = this.run(this.backend, 'worker', '--queue', this.url);
    return this;
  }

  /** Stops the worker, and waits until it has ended. */
  async leave(): Promise<void> {
    this.pressCtrlC();
    await this.work;
  }

  async waitForOutput(text: string): Promise<void> {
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
