import type { ProcessTypes, PropertyFamily } from 'lockstep';

/** What a member has reported since its start. */
export interface Member {
  /** The last term in which it became leader. */
  readonly lastLedTerm?: number;
  /** The term that it has last written to its disk. */
  readonly durableTerm?: number;
  /** The number of commands that it has applied. */
  readonly applied?: number;
  /** The checksum of those commands. */
  readonly checksum?: number;
}

const SENTENCES = {
  'one-leader-per-term': 'At most one member becomes leader in a term.',
  'terms-never-decrease': "A member's durable term never decreases, not even through a crash.",
  'equal-logs': 'Members that have applied the same number of commands have applied the same commands.',
};

/** The safety properties of Raft, judged by what the members report. */
export const raftSafety: PropertyFamily<ProcessTypes> = {
  name: 'raft-safety',
  properties: Object.entries(SENTENCES).map(([id, sentence]) => ({
    id,
    sentence,
    requirements: [],
    kind: 'always',
  })),
  monitor(view, report) {
    const leaders = new Map<number, string>();
    const terms = new Map<number, number>();
    const logs = new Map<number, { readonly name: string; readonly checksum: number | undefined }>();

    function checkLeader(node: number, term: number): void {
      const name = view.name(node);
      const first = leaders.get(term) ?? name;
      leaders.set(term, first);
      report.exercise('one-leader-per-term');
      if (first === name) return;
      const message = `${first} and ${name} have both become leader in term ${term}.`;
      report.violate('one-leader-per-term', { node, message, expected: 'one leader', seen: 'two' });
    }

    function checkTerm(node: number, term: number): void {
      const last = terms.get(node) ?? 0;
      terms.set(node, term);
      report.exercise('terms-never-decrease');
      if (term >= last) return;
      const message = `${view.name(node)} has overwritten its durable term ${last} with ${term}.`;
      report.violate('terms-never-decrease', {
        node,
        message,
        expected: `at least ${last}`,
        seen: `${term}`,
      });
    }

    function checkLog(node: number, applied: number, checksum: number | undefined): void {
      const first = logs.get(applied);
      if (first === undefined) {
        logs.set(applied, { name: view.name(node), checksum });
        return;
      }
      report.exercise('equal-logs');
      if (first.checksum === checksum) return;
      const message = `${first.name} and ${view.name(node)} differ in their first ${applied} commands.`;
      report.violate('equal-logs', {
        node,
        message,
        expected: `checksum ${first.checksum}`,
        seen: `${checksum}`,
      });
    }

    return {
      onStep(node, before, after) {
        const old = (before ?? {}) as Member;
        const { lastLedTerm, durableTerm, applied, checksum } = after as Member;
        if (lastLedTerm !== undefined && lastLedTerm !== old.lastLedTerm) checkLeader(node, lastLedTerm);
        if (durableTerm !== undefined && durableTerm !== old.durableTerm) checkTerm(node, durableTerm);
        if (applied !== undefined && applied !== old.applied) checkLog(node, applied, checksum);
      },
    };
  },
};
