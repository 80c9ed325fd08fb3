import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import type { Machine, MachineTypes } from '../../../../core/raft/index.ts';
import { availablePorts } from '../../cluster/available-ports.ts';
import type { StreamingMachine, StreamingMachineTypes } from '../../machines/streaming/streaming-machine.ts';
import { createIdentities } from '../create-identities.ts';
import type { MemberSettings, RaftMember } from '../raft-member.ts';
import { startMember } from '../start-member.ts';

/** The types of a test machine that keeps a list of words. */
export interface WordList {
  readonly State: readonly string[];
  readonly Command: string;
  readonly Result: null;
  readonly Query: 'all' | 'count';
  readonly Answer: readonly string[] | number;
}

const wordListMachine: Machine<WordList> = {
  initial: [],
  apply: (state, word) => ({ state: [...state, word], result: null }),
  query: (state, query) => (query === 'all' ? state : state.length),
};

/** Short Raft timeouts, so that elections in tests finish quickly. */
const QUICK = {
  heartbeatInterval: 30_000,
  heartbeatTimeout: 200_000,
  electionTimeout: 200_000,
  leaderLeaseTimeout: 200_000,
};

/** Polls a check until it no longer throws, for up to a minute. */
export const eventually = (check: () => unknown): Promise<unknown> =>
  vi.waitFor(check, { timeout: 60_000, interval: 10 });

/**
 * Runs test members on loopback in a temporary folder. The members are stopped and the folder is removed when
 * the test ends.
 */
export class LocalMembers {
  readonly folder: string;
  /** The lines that the members have logged. */
  readonly lines: string[] = [];
  /** The members that run another release from their next start on, with its `startMember`. */
  readonly releases = new Map<string, typeof startMember>();
  private readonly members: Readonly<Record<string, string>>;
  private readonly running: Pick<RaftMember<WordList>, 'stop'>[] = [];

  private constructor(folder: string, members: Readonly<Record<string, string>>) {
    this.folder = folder;
    this.members = members;
  }

  static async named(...names: readonly string[]): Promise<LocalMembers> {
    const folder = await mkdtemp(join(tmpdir(), 'lockstep-members-'));
    const ports = await availablePorts(names.map(() => 0));
    await createIdentities(folder, names);
    const addresses = names.map((name, at) => [name, `localhost:${String(ports[at])}`] as const);
    const local = new LocalMembers(folder, Object.fromEntries(addresses));
    onTestFinished(async () => {
      await Promise.all(local.running.map((member) => member.stop()));
      await rm(folder, { recursive: true });
    });
    return local;
  }

  path(name: string): string {
    return join(this.folder, name);
  }

  settings(name: string): MemberSettings<WordList> {
    return {
      machine: wordListMachine,
      folder: this.path(name),
      identity: { cert: this.path(`${name}.pem`), key: this.path(`${name}.key`), ca: this.path('ca.pem') },
      members: this.members,
      timeout: 60_000,
      raft: QUICK,
      log: (line) => this.lines.push(line),
    };
  }

  /** Starts a member with a streaming machine. */
  async startStreaming<M extends StreamingMachineTypes>(
    name: string,
    machine: StreamingMachine<M>,
    others: Partial<Omit<MemberSettings<M>, 'machine'>> = {},
  ): Promise<RaftMember<M>> {
    return this.kept(
      await (this.releases.get(name) ?? startMember)({ ...this.settings(name), ...others, machine }),
    );
  }

  async start(name: string, others: Partial<MemberSettings<WordList>> = {}): Promise<RaftMember<WordList>> {
    return this.kept(await (this.releases.get(name) ?? startMember)({ ...this.settings(name), ...others }));
  }

  private kept<M extends MachineTypes>(member: RaftMember<M>): RaftMember<M> {
    member.stopped.catch(() => undefined);
    this.running.push(member);
    return member;
  }
}
