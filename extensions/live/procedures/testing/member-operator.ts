import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { LongProcess } from '../../testing/long-process.ts';
import { inRepository } from '../../testing/repository.ts';
import type { Operation, Operator } from './operator.ts';
import type { ServiceFile } from './service.ts';
import type { Site } from './site.ts';

/** Follows `docs/real-machines/raft.md` and `docs/real-machines/repair.md` with a service on `lockstep/raft`. */
export class MemberOperator implements Operator {
  readonly site: Site;
  readonly stateFiles = ['member.state', 'machine'] as const;
  private readonly initial: readonly string[];
  /** The programs that `install` has chosen. */
  private readonly programs = new Map<string, string>();

  /** `initial` names the members with which the cluster begins. */
  constructor(site: Site, initial: readonly string[]) {
    this.site = site;
    this.initial = initial;
    buildService(inRepository('.'), site.path('service.mjs'));
  }

  /** From their next start on, runs members with the release in a checkout, or with today's code if that is null. */
  install(checkout: string | null, ...names: readonly string[]): void {
    const program = this.site.path(checkout === null ? 'service.mjs' : 'released.mjs');
    if (checkout !== null) buildService(checkout, program);
    for (const name of names) this.programs.set(name, program);
  }

  async bootstrap(): Promise<void> {
    for (const name of this.initial) await this.run(name, {});
  }

  start(name: string): Promise<void> {
    return this.run(name, { join: true });
  }

  startMoved(name: string, others: readonly string[]): Promise<void> {
    return this.run(name, { join: true }, others);
  }

  join(name: string, _via: string, as?: 'learner'): Promise<void> {
    return this.run(name, { join: true, learners: as === 'learner' ? [name] : [] });
  }

  /** Restarts a member with another version of the service. */
  async deploy(name: string, machineVersion: number): Promise<void> {
    await this.site.stop(name);
    await this.run(name, { join: true, machineVersion });
  }

  /** Does nothing, because a member rejoins by itself. */
  prepareReplacement(): Promise<void> {
    return Promise.resolve();
  }

  operate(via: string, operation: Operation, argument: string): Promise<void> {
    const route = `POST /call/${operation === 'transfer-leadership' ? 'transferLeadership' : operation}`;
    return this.site.until(
      `${operation} ${argument}`,
      async () => (await this.site.send(via, route, argument)) !== null,
    );
  }

  async recover(name: string, ...words: readonly string[]): Promise<string> {
    const command = new LongProcess(...this.commandOf(name), ...words);
    await command.exited();
    return command.output;
  }

  commandOf(name: string): readonly [string, ...string[]] {
    return [
      process.execPath,
      this.programs.get(name) ?? this.site.path('service.mjs'),
      this.site.path(`${name}.json`),
    ];
  }

  /** Starts a member with the initial list plus its own name and address. */
  private run(
    name: string,
    options: Pick<ServiceFile, 'join' | 'learners' | 'machineVersion'>,
    others: readonly string[] = [],
  ): Promise<void> {
    const { site } = this;
    const file: ServiceFile = {
      folder: site.path(name),
      identity: { cert: site.path(`${name}.pem`), key: site.path(`${name}.key`), ca: site.path('ca.pem') },
      members: Object.fromEntries(
        [...this.initial, ...others, name].map((each) => [each, `127.0.0.1:${site.peerPort(each)}`]),
      ),
      raft: { snapshotThreshold: 100, trailingLogs: 50 },
      webPort: site.webPort(name),
      ...options,
    };
    writeFileSync(site.path(`${name}.json`), JSON.stringify(file));
    return site.run(name, this.commandOf(name));
  }
}

/** Bundles the service with the library in a checkout. */
function buildService(checkout: string, outfile: string): void {
  const source = readFileSync(join(import.meta.dirname, 'service.ts'), 'utf8');
  const stdin = {
    contents: source.replaceAll("'../../", "'./extensions/live/"),
    loader: 'ts',
    resolveDir: checkout,
  } as const;
  buildSync({ stdin, outfile, bundle: true, platform: 'node', format: 'esm' });
}
