import { cpSync, renameSync, rmSync } from 'node:fs';
import { expect, onTestFinished, vi } from 'vitest';
import type { MockInstance } from 'vitest';
import type { MachineTypes } from '../../../../core/raft/index.ts';
import type { RaftMember } from '../../member/raft-member.ts';
import type { startMember } from '../../member/start-member.ts';
import { LocalMembers, eventually } from '../../member/testing/local-members.ts';
import { listMachine } from './list-machine.ts';

/** The types that the plain and the streaming list of words share. */
interface Words extends MachineTypes {
  readonly Command: string;
}

/** Version 1 of the service refuses the words that begin with `new`, and both versions those that begin with `bad`. */
function validate(version: number, word: string): void {
  if (word.startsWith('bad') || (version < 2 && word.startsWith('new'))) throw new Error(`unknown ${word}`);
}

export type Kind = 'plain' | 'streaming';

type Name = 'a' | 'b' | 'c';

/** A running cluster of that service, and the steps of its tests. */
export interface VersionedCluster {
  readonly local: LocalMembers;
  readonly members: Readonly<Record<Name, RaftMember<Words>>>;
  readonly warnings: MockInstance;
  /** A test can set a function that is called before a member applies a word. */
  readonly hooks: { onApply?: (name: Name, word: string) => void };
  /** Restarts a member with a version. By default, it declares that if the cluster does. */
  readonly run: (name: Name, version: number, declares?: boolean) => Promise<void>;
  readonly write: (words: readonly string[], via?: Name) => Promise<void>;
  /** Returns the first word of each text in a member's own state. */
  readonly wordsAt: (name: Name) => Promise<unknown>;
  /** Waits until a member is suspended. */
  readonly suspensionOf: (name: Name) => Promise<unknown>;
}

/** Copies all folders at once. The returned function stops the members, and leaves the folders as a power loss then would have. */
export function powerLoss({ local, members }: VersionedCluster): () => Promise<void> {
  const filter = (path: string): boolean => !/\/(lock-\w+|process)$|\.new$/.test(path);
  const names = Object.keys(members);
  for (const name of names) cpSync(local.path(name), local.path(`${name}.lost`), { recursive: true, filter });
  return async () => {
    await Promise.all(Object.values(members).map((member) => member.stop()));
    for (const name of names) {
      rmSync(local.path(name), { recursive: true });
      renameSync(local.path(`${name}.lost`), local.path(name));
    }
  };
}

/** Starts the members a, b and c with the given versions of the service, and makes a the leader. */
export function versionedCluster(
  kind: Kind,
  isDeclared: boolean,
  ...versions: number[]
): Promise<VersionedCluster> {
  return clusterOfReleases({}, kind, isDeclared, ...versions);
}

/** The same, with another release of Lockstep for some members. */
export async function clusterOfReleases(
  releases: Partial<Record<Name, typeof startMember>>,
  kind: Kind,
  isDeclared: boolean,
  ...versions: number[]
): Promise<VersionedCluster> {
  const warnings = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warnings.mockRestore());
  const names = (['a', 'b', 'c'] as const).slice(0, versions.length);
  const local = await LocalMembers.named(...names);
  for (const [name, start] of Object.entries(releases)) local.releases.set(name, start);
  const members = {} as Record<Name, RaftMember<Words>>;
  const hooks: VersionedCluster['hooks'] = {};
  async function run(name: Name, version: number, declares = isDeclared) {
    if (name in members) await members[name].stop();
    const { raft, machine: plain } = local.settings(name);
    const settings = {
      raft: { ...raft, snapshotThreshold: 10, trailingLogs: 5 },
      ...(declares && { machineVersion: version }),
    };
    const list = listMachine();
    const checked =
      <State, Result>(machine: { apply(state: State, word: string): Result }) =>
      (state: State, word: string): Result => {
        hooks.onApply?.(name, word);
        validate(version, word);
        return machine.apply(state, word);
      };
    members[name] = await (kind === 'plain'
      ? local.start(name, { ...settings, machine: { ...plain, apply: checked(plain) } })
      : local.startStreaming(name, { ...list, apply: checked(list) }, settings));
  }
  const lead = (name: Name) => eventually(() => members[name].transferLeadership(name));
  const write = async (words: readonly string[], via: Name = 'a') => {
    for (const word of words) await members[via].propose(word);
  };
  async function wordsAt(name: Name) {
    await lead(name);
    return ((await members[name].read('all')) as string[]).map((word) => word.split(' ', 1).join());
  }
  const suspensionOf = (name: Name) =>
    eventually(() => expect(members[name].metrics().suspension).toContain('unknown new'));
  await Promise.all(names.map((name, at) => run(name, versions[at] ?? 1)));
  await lead('a');
  return { local, members, warnings, hooks, run, write, wordsAt, suspensionOf };
}
