import { entryAt, memberWithId, termAt } from '../../../core/raft/index.ts';
import type { Configuration, Durable, MachineTypes, RaftState } from '../../../core/raft/index.ts';
import { entryMark } from './entry-mark.ts';

/** A committed entry that a member has had on its disk. Raft never takes such an entry from it again. */
export interface Acknowledged {
  readonly incarnation: number;
  readonly index: number;
  /** The entry's term, or 0 if the witness had already discarded the entry. */
  readonly term: number;
  /** See {@link entryMark}. It is omitted if the witness had discarded the entry, and by release 0.4.0. */
  readonly mark?: number;
}

/** Returns whether a node's state is that of the member which has acknowledged an entry, and lacks it. */
export function lacks(
  { incarnation, log }: Pick<Durable<MachineTypes>, 'incarnation' | 'log'>,
  entry: Acknowledged,
): boolean {
  if (entry.incarnation !== incarnation || entry.index <= log.baseIndex) return false;
  if (entry.index > log.baseIndex + log.length) return true;
  if (entry.mark !== undefined && entryMark(entryAt(log, entry.index)) !== entry.mark) return true;
  return entry.term !== 0 && termAt(log, entry.index) !== entry.term;
}

/**
 * The latest committed entry that each member is known to have had. A leader knows it of its followers, and they know it
 * of their leader. Members pass it on in their greetings, and store it.
 */
export class Acknowledgements {
  private readonly latest = new Map<number, Acknowledged>();

  /** Records what a node's Raft state shows about the other members. */
  observe({ role, leader, commit, configuration, durable: { log } }: RaftState<MachineTypes>): void {
    const record = (incarnation: number, index: number): void => {
      const term = index < log.baseIndex ? 0 : termAt(log, index);
      this.merge([
        { incarnation, index, term, ...(index > log.baseIndex && { mark: entryMark(entryAt(log, index)) }) },
      ]);
    };
    if (role.kind === 'leader') {
      for (const { id } of configuration.members) {
        const peer = role.progress[id];
        if (peer !== undefined) record(peer.incarnation, Math.min(peer.match, commit));
      }
      return;
    }
    // A leader has every entry that is committed.
    const member = memberWithId(configuration, leader);
    if (member !== undefined) record(member.incarnation, commit);
  }

  merge(entries: readonly Acknowledged[]): void {
    for (const entry of entries)
      if (entry.index > (this.latest.get(entry.incarnation)?.index ?? 0))
        this.latest.set(entry.incarnation, entry);
  }

  /** Returns an index up to which all other members have acknowledged the log. */
  passedByAll({ configuration, durable }: RaftState<MachineTypes>): number {
    const others = configuration.members.filter(({ incarnation }) => incarnation !== durable.incarnation);
    return Math.min(...others.map(({ incarnation }) => this.latest.get(incarnation)?.index ?? 0));
  }

  /** Returns what is known about the members of a configuration. */
  of({ members }: Configuration): readonly Acknowledged[] {
    return members.flatMap(({ incarnation }) => this.latest.get(incarnation) ?? []);
  }
}
