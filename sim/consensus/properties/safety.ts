import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { gap } from '../../checks/property/claim.ts';
import type { PropertyFamily, PropertyInfo } from '../../checks/property/property.ts';
import { isSettling } from '../../world/spec/settling-process.ts';
import type { NodeSpec } from '../../world/spec/system.ts';
import { contentOf, shorten } from '../members/member-reader.ts';
import type { AppliedEntry, MemberReader } from '../members/member-reader.ts';
import { memberWatch } from '../members/member-watch.ts';
import { TermLeaders } from './term-leaders.ts';

/** Raft's Election Safety. */
export const ONE_LEADER_PER_TERM: PropertyInfo = {
  id: 'one-leader-per-term',
  sentence: 'A term has at most one leader over the whole run, restarts included.',
  requirements: [],
  kind: 'always',
};

/** Raft's State Machine Safety. */
export const EQUAL_ENTRIES: PropertyInfo = {
  id: 'equal-entries',
  sentence: 'All members apply the same entry at each index, restarts included.',
  requirements: [],
  kind: 'always',
};

/** A member has applied several entries between two readings, and only the last can be compared. */
const SKIPPED_ENTRIES = gap(
  'the entries that a member applies together',
  'because consensus.applied has no checksum, and may show only the last of them',
  'Return a list of all applied entries, or name a value that covers all of them `checksum`.',
);

/** Checks {@link ONE_LEADER_PER_TERM}. */
export function singleLeader(reader: MemberReader): PropertyFamily<ProcessTypes> {
  const { id } = ONE_LEADER_PER_TERM;
  return {
    name: id,
    properties: [ONE_LEADER_PER_TERM],
    monitor(view, report) {
      const leaders = new TermLeaders((node) => view.name(node));
      return memberWatch(view, reader, (node, before, after) => {
        if (after?.role !== 'leader' || (before?.role === 'leader' && before.term === after.term)) return;
        report.exercise(id);
        const violation = leaders.add({ node, leader: node, term: after.term });
        if (violation !== null) report.violate(id, violation);
      });
    },
  };
}

/** The first application of an entry. */
interface Application {
  readonly node: NodeIndex;
  readonly content: string;
  readonly event: number;
}

/**
 * Checks {@link EQUAL_ENTRIES}, also in the states within a step. No other property reads those, because a member may
 * report fields that belong together, such as its role and its term, one after the other.
 */
export function equalEntries(
  reader: MemberReader,
  nodes: readonly NodeSpec<ProcessTypes>[],
): PropertyFamily<ProcessTypes> {
  const { id } = EQUAL_ENTRIES;
  const statesBefore = nodes.map(({ process }) => (isSettling(process) ? process.statesBefore : undefined));
  return {
    name: id,
    properties: [EQUAL_ENTRIES],
    monitor(view, report) {
      const first = new Map<bigint, Application>();
      /** The last index that each member has shown, also before a restart. */
      const shown = nodes.map(() => 0n);
      let hasSkipped = false;
      const check = (node: NodeIndex, entry: AppliedEntry): void => {
        const content = contentOf(entry);
        const earlier = first.get(entry.index);
        if (earlier === undefined) {
          first.set(entry.index, { node, content, event: view.events });
          return;
        }
        // A declaration whose fields are all undefined compares nothing.
        if (entry.index > 0n && content !== '{}') report.exercise(id);
        if (earlier.content === content) return;
        const [name, other] = [view.name(node), view.name(earlier.node)];
        const message = `${name} applies another entry at index ${entry.index} than ${other} has applied.`;
        report.violate(id, {
          node,
          ...(earlier.node === node
            ? {
                message: `${name} applies index ${entry.index} again, with another result.`,
                groupedAs: message,
                expected: `${shorten(earlier.content)}, as the first time`,
              }
            : { others: [earlier.node], message, expected: `${shorten(earlier.content)}, as at ${other}` }),
          seen: shorten(content),
          evidence: [earlier.event],
        });
      };
      return memberWatch(view, reader, (node, before, after) => {
        const passed = statesBefore[node]?.(view.state(node)) ?? [];
        let from = before?.applied.at(-1)?.index ?? -1n;
        for (const member of [...passed.map((state) => reader.ofAnyState(state)), after]) {
          if (member === null) continue;
          const { index: to = -1n, omitsEarlier = false } = member.applied.at(-1) ?? {};
          const last = shown[node] ?? 0n;
          shown[node] = to < 0n ? 0n : to;
          if (omitsEarlier && to > (to < last ? 1n : last + 1n) && !hasSkipped) {
            hasSkipped = true;
            report.claim?.(SKIPPED_ENTRIES);
          }
          // A member whose index has decreased applies its entries again.
          for (const entry of member.applied) if (entry.index > from || to < from) check(node, entry);
          from = to;
        }
      });
    },
  };
}
