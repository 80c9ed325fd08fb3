import { writeFileSync } from 'node:fs';
import { commandLine } from '../../testing/long-command.ts';
import { LongProcess } from '../../testing/long-process.ts';
import type { Operation, Operator } from './operator.ts';
import { EXTRA, NAMES } from './site.ts';
import type { Site } from './site.ts';

/** How a cluster of controllers begins. */
export type ControllerBeginning = 'ctl init' | 'bootstrapExpect: 1' | 'bootstrapExpect: 3';

/** Follows `docs/real-machines/live.md` and `docs/real-machines/repair.md` with the commands `controller` and `ctl`. */
export class ControllerOperator implements Operator {
  readonly site: Site;
  readonly stateFiles = ['controller.state'] as const;
  private readonly beginning: ControllerBeginning;

  constructor(site: Site, beginning: ControllerBeginning) {
    this.site = site;
    this.beginning = beginning;
  }

  async bootstrap(): Promise<void> {
    const isTogether = this.beginning === 'bootstrapExpect: 3';
    for (const name of isTogether ? NAMES : ['a']) {
      this.writeFile(
        name,
        { 'ctl init': 0, 'bootstrapExpect: 1': 1, 'bootstrapExpect: 3': 3 }[this.beginning],
      );
      await this.start(name);
    }
    if (this.beginning === 'ctl init') await this.untilDone('a', 'init');
  }

  start(name: string): Promise<void> {
    return this.site.run(name, this.commandOf(name));
  }

  startMoved(name: string, others: readonly string[]): Promise<void> {
    this.writeFile(name, 0, others);
    return this.start(name);
  }

  commandOf(name: string): readonly [string, ...string[]] {
    return commandLine('controller', '--config', this.site.path(`${name}.yml`));
  }

  async join(name: string, via: string, as?: 'learner'): Promise<void> {
    const seeds = this.seedsOf(name);
    // The manual changes `bootstrapExpect` only if it is 1.
    this.writeFile(name, this.beginning === 'bootstrapExpect: 3' && seeds.length > 0 ? 3 : 0);
    await this.start(name);
    if (!seeds.some((seed) => this.site.running.includes(seed)))
      await this.untilDone(via, 'add', this.addressOf(name), ...(as === 'learner' ? ['--learner'] : []));
  }

  prepareReplacement(name: string, via: string): Promise<void> {
    return this.operate(via, 'remove', name);
  }

  operate(via: string, operation: Operation, argument: string): Promise<void> {
    return this.untilDone(via, operation, argument);
  }

  async recover(name: string, ...words: readonly string[]): Promise<string> {
    const command = this.ctl(name, words);
    await command.exited();
    return command.output;
  }

  private ctl(name: string, words: readonly string[]): LongProcess {
    return new LongProcess(...commandLine('ctl', ...words, '--config', this.site.path(`${name}.yml`)));
  }

  /** Repeats a request of `ctl` that an election has refused. */
  private async untilDone(via: string, ...words: readonly string[]): Promise<void> {
    let output = '';
    await this.site
      .until(`ctl ${words.join(' ')}`, async () => {
        const command = this.ctl(via, words);
        const code = await command.exited();
        output = command.output;
        return code === 0;
      })
      .catch((error: unknown) => {
        throw new Error(output, { cause: error });
      });
  }

  private seedsOf(name: string): readonly string[] {
    if (name === EXTRA || this.beginning === 'ctl init') return [];
    return (this.beginning === 'bootstrapExpect: 3' ? NAMES : ['a']).filter((each) => each !== name);
  }

  private addressOf(name: string): string {
    return `tls:127.0.0.1:${this.site.peerPort(name)}`;
  }

  private writeFile(name: string, bootstrapExpect: number, others: readonly string[] = []): void {
    const { site } = this;
    const web = `127.0.0.1:${site.webPort(name)}`;
    const seeds = [...new Set([...this.seedsOf(name), ...others])].map((seed) => this.addressOf(seed));
    const timeouts = { electionTimeout: '2s', heartbeatTimeout: '2s', leaderLeaseTimeout: '2s' };
    const file = {
      v: 3,
      identity: { cert: site.path(`${name}.pem`), key: site.path(`${name}.key`), ca: site.path('ca.pem') },
      cluster: { dataDir: site.path(name), snapshotThreshold: 100, trailingLogs: 50, ...timeouts },
      ctrl: { listener: this.addressOf(name), options: { advertiseAddress: this.addressOf(name) } },
      ...((this.beginning !== 'ctl init' || seeds.length > 0) && { discovery: { seeds, bootstrapExpect } }),
      controller: { forwarding: true },
      web: [
        { name: 'clients', bindPoints: [{ interface: web, address: web }], apis: [{ binding: 'fabric' }] },
      ],
    };
    writeFileSync(site.path(`${name}.yml`), JSON.stringify(file, null, 2));
  }
}
