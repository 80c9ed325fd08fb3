import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { availablePorts } from '../index.ts';
import { createIdentities } from '../member/create-identities.ts';
import type { MemberMetrics } from '../member/raft-member.ts';
import { inRepository } from './repository.ts';
import { until } from './until.ts';

/** The members that found the cluster. */
export const FOUNDERS: readonly string[] = ['a', 'b', 'c'];

/** A member that can be started later, and then joins. */
export const NEW_MEMBER = 'd';

const NAMES = [...FOUNDERS, NEW_MEMBER];

/** The store answers clients this far above the port of its member. */
const HTTP_OFFSET = 1000;

/** Below the ports of outgoing connections, which could take that of a member while it is down. */
const FIRST_PORTS = [28_000, 31_000] as const;

/** What a member answers to `GET /`. */
export interface StoreStatus {
  readonly leader: string | null;
  readonly voters: readonly string[];
  readonly metrics: MemberMetrics;
}

interface StoreProcess {
  readonly child: ChildProcess;
  readonly closed: Promise<unknown>;
  stdout: string;
  stderr: string;
}

/** The store of `docs/raft.md` as processes on this machine. */
export class StoreCluster {
  /** Has `keys/` and `data/`. */
  readonly folder: string;
  private readonly firstPort: number;
  private readonly running = new Map<string, StoreProcess>();

  private constructor(folder: string, firstPort: number) {
    this.folder = folder;
    this.firstPort = firstPort;
  }

  /** Starts the founders in a temporary folder, and waits until each knows a leader. */
  static async start(): Promise<StoreCluster> {
    const cluster = new StoreCluster(await mkdtemp(join(tmpdir(), 'lockstep-store-')), await freePorts());
    try {
      await createIdentities(join(cluster.folder, 'keys'), NAMES);
      // A bundle starts faster than the sources, and its memory holds no compiler.
      await build({
        entryPoints: [inRepository('examples/key-value/store.ts')],
        alias: { 'lockstep/raft': inRepository('exports/raft.ts') },
        outfile: join(cluster.folder, 'store.mjs'),
        bundle: true,
        platform: 'node',
        format: 'esm',
      });
      for (const name of FOUNDERS) cluster.run(name);
      await cluster.until(() => cluster.serving.length === FOUNDERS.length, 'no cluster was founded');
      return cluster;
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  }

  /** The members that run and have named a leader since their start, so that they listen for clients. */
  get serving(): readonly string[] {
    return [...this.running].filter(([, { stdout }]) => stdout.includes(' leads\n')).map(([name]) => name);
  }

  /** Starts the process of a member, which goes on from its folder. */
  run(name: string): void {
    const members = (name === NEW_MEMBER ? NAMES : FOUNDERS).map(
      (each) => `${each}=127.0.0.1:${this.firstPort + NAMES.indexOf(each)}`,
    );
    const child = spawn(process.execPath, ['store.mjs', name], {
      cwd: this.folder,
      env: { ...process.env, MEMBERS: members.join(' ') },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const closed = new Promise((done) => child.once('close', done));
    const member = { child, closed, stdout: '', stderr: '' };
    child.stdout.on('data', (piece: Buffer) => (member.stdout += piece.toString()));
    child.stderr.on('data', (piece: Buffer) => (member.stderr += piece.toString()));
    this.running.set(name, member);
  }

  /** Ends the process of a member. Returns its exit code; null for a signal's. */
  async end(name: string, signal: NodeJS.Signals): Promise<number | null> {
    const { child, closed } = this.process(name);
    this.running.delete(name);
    child.kill(signal);
    await closed;
    return child.exitCode;
  }

  /** Where a member answers clients, on 127.0.0.1. */
  port(name: string): number {
    return this.firstPort + HTTP_OFFSET + NAMES.indexOf(name);
  }

  pid(name: string): number | undefined {
    return this.process(name).child.pid;
  }

  /** What a member has logged since its start. */
  log(name: string): string {
    return this.process(name).stderr;
  }

  async status(name: string): Promise<StoreStatus> {
    const answer = await fetch(`http://127.0.0.1:${this.port(name)}/`);
    return (await answer.json()) as StoreStatus;
  }

  /** Waits for a member that names itself as the leader. */
  leader(): Promise<string> {
    return until(
      () => this.serving.find((name) => this.process(name).stdout.endsWith(`${name} leads\n`)) ?? null,
      () => this.withOutput('no member leads'),
    );
  }

  /** Waits for a condition. Rejects with `missing` if that takes too long, and at once if a member ends by itself. */
  async until(isMet: () => boolean | Promise<boolean>, missing: string): Promise<void> {
    await until(
      async () => {
        this.assertRunning();
        return (await isMet()) ? true : null;
      },
      () => this.withOutput(missing),
    );
  }

  /** Throws if a member has ended by itself. */
  assertRunning(): void {
    for (const [name, { child }] of this.running) {
      const end = child.exitCode ?? child.signalCode;
      if (end !== null) throw new Error(this.withOutput(`${name} has ended with ${end}`));
    }
  }

  /** Kills all members, and removes their files. */
  async stop(): Promise<void> {
    await Promise.all([...this.running.keys()].map((name) => this.end(name, 'SIGKILL')));
    await rm(this.folder, { recursive: true, force: true });
  }

  private process(name: string): StoreProcess {
    const member = this.running.get(name);
    if (member === undefined) throw new Error(`${name} does not run`);
    return member;
  }

  private withOutput(message: string): string {
    const outputs = [...this.running].map(([name, { stdout, stderr }]) => `${name}:\n${stdout}${stderr}`);
    return [message, ...outputs].join('\n');
  }
}

/** The first of consecutive ports for the members, which are free, as are those for their clients. */
async function freePorts(): Promise<number> {
  for (;;) {
    const first = randomInt(...FIRST_PORTS);
    const wanted = NAMES.flatMap((_, at) => [first + at, first + at + HTTP_OFFSET]);
    if ((await availablePorts(wanted)).every((port, at) => port === wanted[at])) return first;
  }
}
