import { SECOND, defineSystem, linearizableStore, program } from 'lockstep';
import type { DefinedSystem } from 'lockstep';

interface Exports {
  readonly state: {
    readonly role: string;
    readonly term: number;
    readonly vote: number | null;
    readonly commit: number;
    readonly log: readonly { readonly index: number; readonly term: number }[];
  };
}

/** What properties see of a member, in which the bigints have become strings and numbers. */
interface Member extends Pick<Exports['state'], 'role' | 'log'> {
  readonly term: string;
  readonly vote: string | null;
  readonly applied?: object;
}

/** The entries at the end of a log that a member shows. */
const SHOWN_ENTRIES = 20;

/** Three Node programs with all fields of the declaration. Their terms are bigints beyond the range of numbers. */
export function raftSystem(args: readonly string[]): DefinedSystem {
  const member = program('./raft-member.mjs', {
    args,
    tolerate: ['ENOSPC'],
    state: ({ state: { role, term, vote, commit, log } }: Exports) => ({
      role,
      term: 2n ** 60n + BigInt(term),
      vote: vote === null ? null : `raft${vote + 1}`,
      applied: log.slice(0, commit).slice(-SHOWN_ENTRIES),
      log: log.slice(-SHOWN_ENTRIES).map(({ index, term: own }) => ({ index: BigInt(index), term: own })),
    }),
  });
  return defineSystem({
    nodes: { raft1: member, raft2: member, raft3: member },
    consensus: {
      role: ({ role }: Member) => role,
      term: ({ term }: Member) => term,
      applied: ({ applied }: Member) => applied,
      vote: ({ vote }: Member) => vote,
      log: ({ log }: Member) => log,
    },
    network: { latency: '1ms..20ms' },
    duration: 20 * SECOND,
    recovery: 3 * SECOND,
    properties: [linearizableStore({ write: 'set', read: 'get' })],
  });
}
