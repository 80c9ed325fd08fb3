import type { NodeIndex } from '../../primitives/process/process.ts';
import { configurationOf, hasMember, hasQuorum, hasVoter } from './configuration.ts';
import type { Configuration } from './configuration.ts';
import { appliedIndexOf } from './member-reader.ts';
import type { Member } from './member-reader.ts';

/**
 * The one definition of who votes. During a change, members disagree about the configuration, and the next election
 * decides. So this keeps every configuration that may be in force, and a quorum needs a majority in each. While no member
 * has reported a configuration, all are voters except those with the role `learner` or `removed`.
 */
export class Membership {
  /** The last reading of each member that has had one, even if it is down now. */
  readonly lastSeen = new Map<NodeIndex, Member>();
  /** The highest index that any member has applied. */
  highestApplied = 0n;
  private readonly nodes: readonly NodeIndex[];
  private byRoles: Configuration;
  /** The reported configurations that may be in force, the latest last. */
  private possible: readonly Configuration[] = [];
  /** All reported configurations, and those among them that a leader has had, by their keys. */
  private readonly reported = new Map<string, Configuration>();
  private readonly ofLeaders = new Map<string, Configuration>();
  /** The leader of the highest term, and whether it has committed an entry or changed the configuration. */
  private latest = { node: -1, term: -1n, hasWritten: false };

  constructor(nodes: readonly NodeIndex[]) {
    this.nodes = nodes;
    this.byRoles = configurationOf(nodes, [], []);
  }

  /** Whether any member has reported a configuration. */
  get isReported(): boolean {
    return this.possible.length > 0;
  }

  /** The highest term that has had a leader, or -1. */
  get highestLedTerm(): bigint {
    return this.latest.term;
  }

  /** Whether the first reported configuration has all nodes, so that none has ever been a spare. */
  get startsWithAllNodes(): boolean {
    const [first] = this.reported.values();
    return first !== undefined && this.nodes.every((node) => hasMember(first, node));
  }

  /** Records a member's new reading. Returns whether the quorums may have changed. */
  update(node: NodeIndex, after: Member): boolean {
    const [before, possible] = [this.lastSeen.get(node), this.possible];
    const { role, term, configuration } = after;
    this.lastSeen.set(node, after);
    const hasCommitted = appliedIndexOf(after) > this.highestApplied;
    if (hasCommitted) this.highestApplied = appliedIndexOf(after);
    const isNew = configuration?.key !== before?.configuration?.key;
    const isElected = role === 'leader' && (before?.role !== role || before.term !== term);
    if (role === 'leader' && term >= this.latest.term)
      this.latest = {
        node,
        term,
        hasWritten: !isElected && (this.latest.hasWritten || hasCommitted || isNew),
      };
    if (configuration !== null && (isNew || isElected)) this.add(configuration, role === 'leader');
    if (this.possible.length > 1) this.dropSuperseded();
    if (before?.role === role) return this.possible !== possible;
    const roleOf = (each: NodeIndex): string | undefined => this.lastSeen.get(each)?.role;
    this.byRoles = configurationOf(
      this.nodes.filter((each) => roleOf(each) !== 'learner' && roleOf(each) !== 'removed'),
      [],
      this.nodes.filter((each) => roleOf(each) === 'learner'),
    );
    return true;
  }

  /** Whether the nodes are a quorum of each configuration that may be in force. */
  isQuorum(nodes: readonly NodeIndex[]): boolean {
    return this.inForce().every((each) => hasQuorum(each, nodes));
  }

  /** Whether the nodes are a quorum of at least one of them. */
  mayBeQuorum(nodes: readonly NodeIndex[]): boolean {
    return this.inForce().some((each) => hasQuorum(each, nodes));
  }

  mayBeMember(node: NodeIndex): boolean {
    return this.inForce().some((each) => hasMember(each, node));
  }

  /** The configuration by which a member acts. Without one of its own, or without a member, it is the latest. */
  seenBy(node: NodeIndex | undefined): Configuration {
    return this.lastSeen.get(node ?? -1)?.configuration ?? this.possible.at(-1) ?? this.byRoles;
  }

  /** Whether any leader has ever counted a node as a member. */
  hasBeenMember(node: NodeIndex): boolean {
    return [...this.ofLeaders.values()].some((each) => hasMember(each, node));
  }

  /** Whether any member has ever counted a node as a voter. */
  hasBeenVoter(node: NodeIndex): boolean {
    return [...this.reported.values()].some((each) => hasVoter(each, node));
  }

  private inForce(): readonly Configuration[] {
    return this.isReported ? this.possible : [this.byRoles];
  }

  /** A follower that replays its log passes through old configurations, which do not come into force again. */
  private add(configuration: Configuration, isOfLeader: boolean): void {
    const { key } = configuration;
    if (isOfLeader || !this.reported.has(key))
      this.possible = [...this.possible.filter((each) => each.key !== key), configuration];
    this.reported.set(key, configuration);
    if (isOfLeader) this.ofLeaders.set(key, configuration);
  }

  /**
   * The latest leader's configuration prevails once a quorum shares it. Until that leader has written something, however,
   * a member with another one may have a longer log, and win the next election.
   */
  private dropSuperseded(): void {
    const { node, term, hasWritten } = this.latest;
    const leader = this.lastSeen.get(node);
    const own = leader?.role === 'leader' ? leader.configuration : null;
    if (own === null) return;
    const holdersOf = ({ key }: Configuration): readonly NodeIndex[] =>
      this.nodes.filter((each) => this.lastSeen.get(each)?.configuration?.key === key);
    const sharers = holdersOf(own).filter((each) => this.lastSeen.get(each)?.term === term);
    if (!hasQuorum(own, sharers)) return;
    const kept = hasWritten ? [own] : this.possible.filter((each) => holdersOf(each).length > 0);
    if (kept.length < this.possible.length) this.possible = kept;
  }
}
