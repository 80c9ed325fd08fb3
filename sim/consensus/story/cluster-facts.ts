import { VOTES_CLUE } from '../../primitives/process/clue.ts';
import type { Clue } from '../../primitives/process/clue.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { FactRecorder } from '../../checks/property/report-formatters.ts';
import type { Violation } from '../../checks/property/violation.ts';
import { hasVoter } from '../members/configuration.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { LogEntry, Member } from '../members/member-reader.ts';
import { memberWatch } from '../members/member-watch.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { entryAt, formatEntry, isBehind, isMissing } from '../properties/logs.ts';
import { ClusterHistory } from './cluster-history.ts';
import type { OperationFormatters } from './cluster-history.ts';

/** An election that was won. */
interface Victory {
  readonly node: NodeIndex;
  readonly text: string;
}

/** The first application of an entry. */
interface Commit {
  readonly node: NodeIndex;
  readonly entry: LogEntry;
  /** The members whose logs had the entry by then. */
  readonly holders: readonly NodeIndex[];
}

/** Records what explains two leaders, a lost entry or a stale read: who elected each leader, and who stored its entries. */
export class ClusterFacts implements FactRecorder {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly cluster: ObservedCluster;
  private readonly history: ClusterHistory;
  private readonly isExplained: (violation: Violation) => boolean;
  /** The end of each voter's log just before its vote, by `term/candidate/voter`. A snapshot beyond it makes it unknown. */
  private readonly votes = new Map<string, LogEntry | undefined>();
  private readonly victories: Victory[] = [];
  /** The last commit of each term's entries, in the order of their indexes. */
  private readonly commits: Commit[] = [];

  constructor(
    cluster: ObservedCluster,
    isExplained: (violation: Violation) => boolean,
    operations?: OperationFormatters,
  ) {
    this.cluster = cluster;
    this.isExplained = isExplained;
    this.history = new ClusterHistory(cluster, operations);
    const watch = memberWatch(cluster.view, cluster.reader, (node, before, after) => {
      if (after !== null) this.onChange(node, before, after);
    });
    this.parts = [cluster, this.history, watch];
  }

  factsOf(violation: Violation): readonly Clue[] {
    if (!this.isExplained(violation)) return [];
    const { view, reader, membership } = this.cluster;
    const named = reader.members.filter((node) =>
      [violation.node, ...violation.others].includes(view.name(node)),
    );
    const victories = this.victories.filter(
      (victory, at, all) =>
        at >= all.length - 2 ||
        (named.includes(victory.node) && victory === all.findLast(({ node }) => node === victory.node)),
    );
    const missed = this.commits.findLast(({ entry }) =>
      named.flatMap((node) => membership.lastSeen.get(node) ?? []).some((member) => isMissing(member, entry)),
    );
    return [
      {
        label: VOTES_CLUE,
        lines: reader.declared.vote ? victories.map(({ text }) => text) : [],
      },
      { label: 'commit', lines: missed === undefined ? [] : [this.formatCommit(missed)] },
      ...this.history.explain(named),
    ].filter(({ lines }) => lines.length > 0);
  }

  private onChange(node: NodeIndex, before: Member | null, after: Member): void {
    const { reader, membership } = this.cluster;
    const { term, vote, role } = after;
    const key = `${term}/${vote}/${node}`;
    const voter = before ?? after;
    const end = voter.log.findLast(({ index }) => index >= appliedIndexOf(voter));
    if (vote !== null && !this.votes.has(key)) this.votes.set(key, end);
    if (role === 'leader' && (before?.role !== role || before.term !== term))
      this.victories.push({ node, text: this.formatVictory(node, after) });
    const [entry, last] = [entryAt(after.log, appliedIndexOf(after)), this.commits.at(-1)?.entry];
    if (entry === undefined || entry.index <= (last?.index ?? 0n)) return;
    if (last?.term === entry.term) this.commits.pop();
    const holders = reader.members.filter((other) => {
      const member = membership.lastSeen.get(other);
      return member !== undefined && member.log.length > 0 && !isMissing(member, entry);
    });
    this.commits.push({ node, entry, holders });
  }

  /** Names the members that have shown a vote for a new leader. One whose log was ahead should have refused it. */
  private formatVictory(node: NodeIndex, { term, configuration }: Member): string {
    const { members } = this.cluster.reader;
    const own = this.votes.get(`${term}/${node}/${node}`);
    const votes = members.flatMap((voter) => {
      const key = `${term}/${node}/${voter}`;
      const last = this.votes.get(key);
      const isAhead = own !== undefined && last !== undefined && isBehind(own, last);
      return this.votes.has(key) ? [`${this.names([voter])}${isAhead ? ' (whose log was ahead)' : ''}`] : [];
    });
    const voters = configuration ? members.filter((each) => hasVoter(configuration, each)) : members;
    const share = `${votes.length} of ${voters.length}`;
    return `${this.names([node])} won term ${term} with ${share}: ${votes.join(', ') || 'nobody'}`;
  }

  private formatCommit({ node, entry, holders }: Commit): string {
    return `${this.names([node])} applied ${formatEntry(entry)} with copies at ${this.names(holders)}`;
  }

  private names(nodes: readonly NodeIndex[]): string {
    return nodes.map((node) => this.cluster.view.name(node)).join(', ');
  }
}
