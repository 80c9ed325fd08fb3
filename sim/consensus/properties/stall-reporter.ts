import { formatDuration } from '../../primitives/clock/duration.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { CONFLICT_CLUE } from '../../primitives/process/clue.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';
import type { AcceptanceResult } from '../../checks/property/acceptance-result.ts';
import type { PropertyInfo, Reporter, ViolationDetail } from '../../checks/property/property.ts';
import { SpecError } from '../../world/spec/spec-check.ts';
import { OTHER_CONFIGURATION } from '../acceptance/cluster-goals.ts';
import type { GoalName } from '../acceptance/cluster-goals.ts';
import { formatConfiguration, hasMember, hasVoter } from '../members/configuration.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { timeLimitOf } from '../members/time-limit.ts';
import type { ClusterHistory } from '../story/cluster-history.ts';
import {
  FOLLOWERS_CATCH_UP,
  LEADER_COMMITS,
  LEADER_RETURNS,
  OPERATIONS_SUCCEED,
} from './liveness-properties.ts';
import { entryAt, formatEntry } from './logs.ts';

/** If a wait has had this many elections, they are the failure, whatever was waited for. */
const MANY_ELECTIONS = 4;

/** Reports the waits that have run out of time, with the history of the cluster. */
export class StallReporter {
  private readonly cluster: ObservedCluster;
  private readonly history: ClusterHistory;
  private readonly report: Reporter;
  private readonly limit: string;

  constructor(cluster: ObservedCluster, history: ClusterHistory, report: Reporter) {
    this.cluster = cluster;
    this.history = history;
    this.report = report;
    this.limit = formatDuration(timeLimitOf(cluster));
  }

  noLeader(since: Micros): void {
    const { majority, membership, view } = this.cluster;
    this.expectReports(majority);
    const isWhole = membership.seenBy(undefined).voters.every((node) => majority.includes(node));
    const ofVoters = isWhole
      ? 'All voters are connected, and get no leader.'
      : 'A connected majority gets no leader.';
    const removed = this.removedLeader();
    this.violate(LEADER_RETURNS, {
      node: null,
      others: majority,
      expected: `a leader ${this.formatLimit(majority, since)}`,
      ...(removed === undefined
        ? { message: ofVoters, ...this.describeMajority() }
        : {
            message: 'A removed member keeps leading, and the voters get no leader.',
            seen: `${view.name(removed)} has been removed, and still claims to lead`,
          }),
      ...(this.history.electionsSince(0) === 0 && {
        remedy:
          "No member has ever led. If the election timeout is too short for this run's latency, state the system's `network`.",
      }),
      since,
    });
  }

  lag(
    node: NodeIndex,
    leader: NodeIndex,
    seen: string,
    since: Micros,
    cause = this.causeOfLag(node, leader),
  ): void {
    this.expectReports([node]);
    const message = `${this.cluster.view.name(node)} does not catch up with its leader.`;
    const limit = this.formatLimit([node, leader], since);
    const conflict = cause === OTHER_CONFIGURATION ? this.conflictOf(node, leader) : undefined;
    this.violate(FOLLOWERS_CATCH_UP, {
      node,
      others: [leader],
      ...(conflict === undefined
        ? { message, expected: `the leader's entries ${limit}`, seen }
        : { ...conflict, groupedAs: message, expected: `equal configurations ${limit}` }),
      cause,
      isCauseOptional: true,
      since,
      onAccepted: () => this.cluster.markStuck(node),
    });
  }

  /** Reports a goal of the acceptance phase under the property that fits its obstacle, and returns that property. */
  missed({ goal, since, obstacle }: Extract<AcceptanceResult, { kind: 'missed' }>): PropertyInfo {
    const { view, majority } = this.cluster;
    const name = goal.name as GoalName;
    const [node, leader] = obstacle.nodes;
    const elections = this.history.electionsSince(since);
    const expected = `${goal.description} ${this.formatLimit(majority, since)}`;
    // The attempts at a transfer cause elections themselves.
    if (elections >= MANY_ELECTIONS && name !== 'operation') {
      const message = 'A connected majority loses one leader after another.';
      const seen = `${elections} leaders were elected without a new fault, and ${obstacle.what}`;
      this.violate(LEADER_RETURNS, {
        node: null,
        others: majority,
        message,
        expected: 'a leader that stays',
        seen,
        since,
      });
      return LEADER_RETURNS;
    }
    if (node === undefined) {
      this.noLeader(since);
      return LEADER_RETURNS;
    }
    if (leader !== undefined) {
      this.lag(node, leader, obstacle.what, since, obstacle.cause);
      return FOLLOWERS_CATCH_UP;
    }
    const [property, message] =
      name === 'commit'
        ? [LEADER_COMMITS, `${view.name(node)} leads a connected majority, but commits no new request.`]
        : [OPERATIONS_SUCCEED, `A healthy cluster does not perform ${goal.description}.`];
    this.violate(property, { node, message, expected, seen: obstacle.what, since });
    return property;
  }

  /**
   * Without a configuration, spares count as voters, and would be blamed for a mistake in the declaration.
   *
   * @throws {SpecError} if there has been a leader, but the declared `configuration` has never had voters
   */
  expectConfiguration(): void {
    const { reader, membership } = this.cluster;
    if (reader.declared.configuration === undefined || membership.isReported) return;
    if (this.history.electionsSince(0) > 0)
      throw new SpecError(
        'consensus.configuration',
        'returns no voters in the whole run, not even for a leader',
      );
  }

  /** Describes two configurations of logs with the same end. Neither member lags then, and either can be wrong. */
  private conflictOf(
    node: NodeIndex,
    leader: NodeIndex,
  ): Pick<ViolationDetail, 'message' | 'seen' | 'clues'> | undefined {
    const { cluster } = this;
    const nameOf = (each: NodeIndex): string => cluster.view.name(each);
    const [own, ofLeader] = [node, leader].map((each) => cluster.member(each)?.log.at(-1));
    if (own === undefined || own.index !== ofLeader?.index || own.term !== ofLeader.term) return undefined;
    const message = `${nameOf(node)} and ${nameOf(leader)} have different configurations, although both logs end at ${formatEntry(own)}.`;
    const lines = [node, leader].map(
      (each) =>
        `${nameOf(each)}: ${formatConfiguration(cluster.member(each)?.configuration ?? null, nameOf)}`,
    );
    return { message, seen: message, clues: [{ label: CONFLICT_CLUE, lines }] };
  }

  /** Without the declaration's `log`, every member that has applied too little is just behind. */
  private causeOfLag(node: NodeIndex, leader: NodeIndex): string {
    const [log = [], ofLeader = []] = [node, leader].map((each) => this.cluster.member(each)?.log);
    if (log.some(({ index, term }) => (entryAt(ofLeader, index)?.term ?? term) !== term))
      return "Its log conflicts with the leader's.";
    const target = appliedIndexOf(this.cluster.member(leader));
    return (log.at(-1)?.index ?? -1n) >= target
      ? 'It has the entries, but does not apply them.'
      : 'It is behind.';
  }

  /** Formats the limit of a wait among some nodes, with the connections whose backoff has not counted. */
  private formatLimit(nodes: readonly NodeIndex[], since: Micros): string {
    const { backoffs, view } = this.cluster;
    const seconds = Math.round(backoffs.timeAmong(nodes, since) / SECOND);
    if (seconds === 0) return `within ${this.limit}`;
    const links = new Set(
      backoffs.among(nodes, since).map(({ from, to }) => `${view.name(from)} → ${view.name(to)}`),
    );
    return `within ${this.limit}, not counting ${formatDuration(seconds * SECOND)} in which TCP waited to retransmit (${[...links].join(', ')})`;
  }

  /** Returns a leader that is no longer a member, and whose heartbeats can keep the majority from an election. */
  private removedLeader(): NodeIndex | undefined {
    const { cluster } = this;
    const { majority, membership, reader } = cluster;
    return reader.members.find(
      (node) =>
        cluster.member(node)?.role === 'leader' &&
        !(hasMember(membership.seenBy(node), node) && membership.mayBeMember(node)) &&
        majority.some((voter) => cluster.reaches(voter, node)),
    );
  }

  /** What divides the majority is the cause of the failure, so that accepting one such failure does not hide the others. */
  private describeMajority(): Pick<ViolationDetail, 'seen' | 'cause'> {
    const { majority, view, membership } = this.cluster;
    const names = majority.map((node) => view.name(node)).join(', ');
    if (majority.length === 1) return { seen: `${names} is the only voter` };
    const seen = `${names} reach each other`;
    if (new Set(majority.map((node) => membership.seenBy(node).key)).size > 1)
      return {
        seen: `${seen}, and disagree about the configuration`,
        cause: 'The members disagree about the configuration.',
      };
    const ends = majority
      .filter((node) => hasVoter(membership.seenBy(node), node))
      .flatMap((node) => this.cluster.member(node)?.log.at(-1) ?? []);
    if (!ends.some((long) => ends.some(({ index, term }) => index < long.index && term > long.term)))
      return { seen };
    return {
      seen: `${seen}, and a shorter log has a later term than a longer one`,
      cause: 'The shorter log has the later term.',
    };
  }

  /** A member that has never reported is a mistake in the declaration, and no failure of the system. */
  private expectReports(nodes: readonly NodeIndex[]): void {
    const { membership, reader, view } = this.cluster;
    const silent = nodes.find((node) => !membership.lastSeen.has(node));
    if (silent !== undefined) throw reader.silenceError(view, silent);
  }

  private violate({ id }: PropertyInfo, detail: ViolationDetail): void {
    this.expectConfiguration();
    this.cluster.awaited = null;
    this.report.violate(id, { ...detail, clues: [...(detail.clues ?? []), ...this.history.explain()] });
  }
}
