import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor, PropertyFamily, Reporter } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import { hasQuorum } from '../members/configuration.ts';
import type { Membership } from '../members/membership.ts';
import type { ClusterOf, ObservedCluster } from '../members/observed-cluster.ts';
import { lemma } from './lemma.ts';
import { entryAt, formatEntry, formatLogEnd, isBehind, isMissing } from './logs.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { LogEntry, Member, MemberReader } from '../members/member-reader.ts';
import { memberWatch, memberWithLostDisk } from '../members/member-watch.ts';

const LOG_MATCHING = lemma(
  'log-matching',
  'Logs that have an entry in common agree on all entries before it.',
);
const LEADER_COMPLETENESS = lemma(
  'leader-completeness',
  'No member that lacks an applied entry leads a later term, or could still be elected.',
);

/** Checks Raft's rules for logs (sections 5.3 and 5.4 of the paper). */
export function logLemmas(clusterOf: ClusterOf): PropertyFamily<ProcessTypes> {
  return {
    name: 'consensus-logs',
    properties: [LOG_MATCHING, LEADER_COMPLETENESS],
    monitor: (view, report) => new LogMonitor(clusterOf(view), report),
  };
}

/** An entry, and the node and the event in which it was seen. */
interface SeenEntry {
  readonly entry: LogEntry;
  readonly node: NodeIndex;
  readonly event: number;
}

class LogMonitor implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly reader: MemberReader;
  private readonly membership: Membership;
  /** The predecessor of each entry, by `index/term`. */
  private readonly predecessors = new Map<string, SeenEntry>();
  /** The entry with the highest index that a member has applied in each of its terms. */
  private readonly committed = new Map<bigint, SeenEntry>();
  private highestApplied = 0n;
  /** The last reading of each member that had entries. Its log outlasts a crash. */
  private readonly lastSeen = new Map<NodeIndex, Member>();

  constructor(cluster: ObservedCluster, report: Reporter) {
    const { view, reader } = cluster;
    this.membership = cluster.membership;
    this.view = view;
    this.report = report;
    this.reader = reader;
    this.parts = [
      cluster,
      memberWatch(view, reader, (node, before, after) => this.handleChange(node, before, after)),
    ];
  }

  onFault(fault: Fault): void {
    const node = memberWithLostDisk(this.view, this.reader, fault);
    if (node !== undefined) this.lastSeen.delete(node);
  }

  private handleChange(node: NodeIndex, before: Member | null, after: Member | null): void {
    if (after === null) return;
    if (after.log.length > 0) this.lastSeen.set(node, after);
    else this.lastSeen.delete(node);
    this.checkMatching(node, before?.log ?? [], after.log);
    if (after.role === 'leader' && (before?.role !== 'leader' || before.log.length === 0))
      this.checkLeader(node, after);
    const entry = entryAt(after.log, appliedIndexOf(after));
    if (entry === undefined || entry.index <= this.highestApplied) return;
    this.highestApplied = entry.index;
    this.committed.set(after.term, { entry, node, event: this.view.events });
    this.checkElectable(node, entry);
  }

  /** By induction, it is enough that an entry always has the same predecessor. */
  private checkMatching(node: NodeIndex, before: readonly LogEntry[], log: readonly LogEntry[]): void {
    const { view, report } = this;
    const offset = Number((log[0]?.index ?? 0n) - (before[0]?.index ?? 0n));
    for (const [at, entry] of log.entries()) {
      const previous = log[at - 1];
      if (previous === undefined) continue;
      if (before[at + offset]?.term === entry.term && before[at + offset - 1]?.term === previous.term)
        continue;
      const key = `${entry.index}/${entry.term}`;
      const first = this.predecessors.get(key);
      if (first === undefined) {
        this.predecessors.set(key, { entry: previous, node, event: view.events });
        continue;
      }
      report.exercise(LOG_MATCHING.id);
      if (first.entry.term === previous.term) continue;
      report.violate(LOG_MATCHING.id, {
        node,
        others: first.node === node ? [] : [first.node],
        message: `${view.name(node)} has another entry before ${formatEntry(entry)} than ${view.name(first.node)} has had.`,
        expected: formatEntry(first.entry),
        seen: formatEntry(previous),
        evidence: [first.event],
      });
    }
  }

  /** An election can end so late that a later term has already committed entries, so only earlier terms count. */
  private checkLeader(node: NodeIndex, leader: Member): void {
    const { view, report } = this;
    const last = [...this.committed].findLast(([term]) => term < leader.term)?.[1];
    if (last === undefined || leader.log.length === 0) return;
    report.exercise(LEADER_COMPLETENESS.id);
    if (!isMissing(leader, last.entry)) return;
    report.violate(LEADER_COMPLETENESS.id, {
      node,
      others: last.node === node ? [] : [last.node],
      message: `${view.name(node)} leads term ${leader.term} without an entry that ${view.name(last.node)} has applied.`,
      expected: `a log with ${formatEntry(last.entry)}`,
      seen: formatLogEnd(leader.log.at(-1) ?? null),
      evidence: [last.event],
    });
  }

  /**
   * Finds the situation of figure 8 of the paper: an entry is applied although a majority would still vote for a member
   * that has entries of a later term instead.
   */
  private checkElectable(node: NodeIndex, entry: LogEntry): void {
    const { view, membership, lastSeen } = this;
    for (const [rival, member] of lastSeen) {
      const last = member.log.at(-1);
      if (last === undefined || last.term <= entry.term || !isMissing(member, entry)) continue;
      const supporters = [...lastSeen].flatMap(([voter, { log }]) =>
        isBehind(last, log.at(-1) ?? last) ? [] : [voter],
      );
      if (!membership.isQuorum(supporters) || !hasQuorum(membership.seenBy(rival), supporters)) continue;
      this.report.violate(LEADER_COMPLETENESS.id, {
        node,
        others: [rival],
        message: `${view.name(node)} applies ${formatEntry(entry)}, although ${view.name(rival)} could be elected without it.`,
        expected: `a majority whose logs are ahead of that of ${view.name(rival)}`,
        seen: `${view.name(rival)} has ${formatLogEnd(last)}`,
      });
    }
  }
}
