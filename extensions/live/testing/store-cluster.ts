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

/** The names of the members that bootstrap the test cluster. */
export const INITIAL_MEMBERS: readonly string[] = ['a', 'b', 'c'];

/** The name of a member that can be started later, and then joins the cluster. */
export const NEW_MEMBER = 'd';

const NAMES = [...INITIAL_MEMBERS, NEW_MEMBER];

/** The offset from a member's Raft port to the port at which it serves HTTP clients. */
const HTTP_OFFSET = 1000;

/**
 * The range from which the first member port is chosen. It lies below the ephemeral ports, so that no
 * outgoing connection takes a member's port while it is down.
 */
const FIRST_PORTS = [28_000, 31_000] as const;

/** The body of a member's response to `GET /`. */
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

/** Runs the example key-value store of `docs/real-machines/raft.md` as a cluster of processes on this machine. */
export class StoreCluster {
  /** The cluster's temporary folder, which contains `keys/` and `data/`. */
  readonly folder: string;
  private readonly firstPort: number;
  private readonly running = new Map<string, StoreProcess>();

  private constructor(folder: string, firstPort: number) {
    this.folder = folder;
    this.firstPort = firstPort;
  }

  /** Starts the initial members in a temporary folder, and waits until each knows a leader. */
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
      for (const name of INITIAL_MEMBERS) cluster.run(name, '--bootstrap');
      await cluster.until(() => cluster.serving.length === INITIAL_MEMBERS.length, 'no cluster was founded');
      return cluster;
    } catch (error) {
      await cluster.stop();
      throw error;
    }
  }

  /**
   * The running members that have reported a leader since their start, and are therefore listening for
   * clients.
   */
  get serving(): readonly string[] {
    return [...this.running].filter(([, { stdout }]) => stdout.includes(' leads\n')).map(([name]) => name);
  }

  /** Starts a member's process, which resumes from its data directory. */
  run(name: string, ...flags: readonly string[]): void {
    const members = (name === NEW_MEMBER ? NAMES : INITIAL_MEMBERS).map(
      (each) => `${each}=127.0.0.1:${this.firstPort + NAMES.indexOf(each)}`,
    );
    const child = spawn(process.execPath, ['store.mjs', name, ...flags], {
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

  /** Terminates a member's process. Resolves with its exit code, or with null if the signal killed it. */
  async end(name: string, signal: NodeJS.Signals): Promise<number | null> {
    const { child, closed } = this.process(name);
    this.running.delete(name);
    child.kill(signal);
    await closed;
    return child.exitCode;
  }

  /** Returns the port on 127.0.0.1 at which a member serves clients. */
  port(name: string): number {
    return this.firstPort + HTTP_OFFSET + NAMES.indexOf(name);
  }

  pid(name: string): number | undefined {
    return this.process(name).child.pid;
  }

  /** Returns a member's log output since its start. */
  log(name: string): string {
    return this.process(name).stderr;
  }

  async status(name: string): Promise<StoreStatus> {
    const response = await fetch(`http://127.0.0.1:${this.port(name)}/`);
    return (await response.json()) as StoreStatus;
  }

  /** Waits for a member that names itself as the leader. */
  leader(): Promise<string> {
    return until(
      () => this.serving.find((name) => this.process(name).stdout.endsWith(`${name} leads\n`)) ?? null,
      () => this.withOutput('no member leads'),
    );
  }

  /**
   * Waits for a condition. Rejects with the message `missing` on a timeout, and immediately if a member exits
   * unexpectedly.
   */
  async until(isMet: () => boolean | Promise<boolean>, missing: string): Promise<void> {
    await until(
      async () => {
        this.assertRunning();
        return (await isMet()) ? true : null;
      },
      () => this.withOutput(missing),
    );
  }

  /** Throws if a member has exited unexpectedly. */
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

/**
 * Finds a range of consecutive free ports for the members, whose client ports are free too, and returns its
 * first port.
 */
async function freePorts(): Promise<number> {
  for (;;) {
    const first = randomInt(...FIRST_PORTS);
    const wanted = NAMES.flatMap((_, at) => [first + at, first + at + HTTP_OFFSET]);
    if ((await availablePorts(wanted)).every((port, at) => port === wanted[at])) return first;
  }
}
