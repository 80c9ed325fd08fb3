import type { BoundedSteps } from '../../checks/acceptance/bounded-steps.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Obstacle } from '../../checks/property/acceptance-result.ts';
import type { AcceptanceControls, Routine } from '../../world/spec/acceptance.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { timeLimitOf } from '../members/time-limit.ts';
import type { OperationKind } from '../operations.ts';
import { WRITE_OPTION, ownRequest } from '../plans/declared-requests.ts';
import type { WriteSource } from '../plans/write-source.ts';
import { CONVINCING_COMMITS, CommitWatch } from './commit-watch.ts';
import { formatResponse } from '../story/format-response.ts';

/** The kinds of goal. Each has a property of its own. */
export type GoalName = 'leader' | 'commit' | 'catch-up' | 'operation';

/** What the acceptance phase of one run works with. */
export interface PhaseParts {
  readonly controls: AcceptanceControls<ProcessTypes>;
  readonly cluster: ObservedCluster;
  readonly writes: WriteSource | null;
  /** The operations of the run's plan. */
  readonly planned: readonly OperationKind[];
}

/** The cause of a failure in which a member has applied enough, but does not have the configuration of its leader. */
export const OTHER_CONFIGURATION = 'It has every entry, but another configuration.';

/** The writes of the plan have lower numbers. */
const FIRST_SERIAL = 100_001;

/** The limit allows for split votes, and not for leaders that are deposed. After this many of them, half of it is enough. */
const MAX_LEADERS = 8;

/**
 * The goals of a connected majority. Each wait returns false if it has ended because there is no certain quorum. A missed
 * goal ends the run if its property is checked, and is otherwise passed over.
 */
export class ClusterGoals {
  readonly commitWatch: CommitWatch | null;
  readonly limit: Micros;
  /** The election timeout, or a guess. It paces the retries. */
  readonly timeout: Micros;
  private readonly parts: PhaseParts;
  private readonly steps: BoundedSteps<ProcessTypes>;
  private serial = FIRST_SERIAL;
  /** The responses to the requests for the current goal. */
  private responses: (() => unknown)[] = [];

  constructor(parts: PhaseParts, steps: BoundedSteps<ProcessTypes>) {
    const { cluster, writes } = parts;
    this.parts = parts;
    this.steps = steps;
    this.commitWatch = writes && new CommitWatch(cluster, writes);
    this.limit = timeLimitOf(cluster);
    this.timeout = cluster.reader.declared.electionTimeout ?? 2 * SECOND;
  }

  /** Whether there are requests that are known to add entries. */
  get canWrite(): boolean {
    return this.commitWatch?.isCommitDue === true;
  }

  /** Sends writes that need not succeed. If it is unknown which of the listed bodies write, each is sent that often. */
  sendWrites(node: NodeIndex, count: number): void {
    const { writes, controls } = this.parts;
    if (writes === null) return;
    for (let sent = 0; sent < count * Math.max(1, writes.listed.length); sent += 1)
      controls.request(node, this.nextWrite(writes));
  }

  /** Requires a leader that commits new requests, which all connected members then apply. */
  *works(): Routine<boolean> {
    return (
      (yield* this.reach('leader', 'a leader', () => null)) &&
      (yield* this.commit()) &&
      (yield* this.catchUp())
    );
  }

  /** Waits until there is a leader for which `obstacleOf` returns null. The goal lapses as soon as `applies` is false. */
  *reach(
    name: GoalName,
    description: string,
    obstacleOf: (leader: NodeIndex) => Obstacle | null,
    applies = (): boolean => true,
  ): Routine<boolean> {
    const { cluster } = this.parts;
    this.responses = [];
    const terms = new Set<bigint>();
    const mayGiveUp = name !== 'operation' && cluster.reader.declared.electionTimeout !== undefined;
    const halfTime = cluster.view.now + this.limit / 2;
    const isReached = yield* this.steps.reachWhile(
      () => cluster.isCertain && applies(),
      { name, description, within: this.limit },
      () => {
        cluster.awaited = description;
        const leader = cluster.leader();
        if (leader === null) return { nodes: [], what: 'there is no leader' };
        const obstacle = obstacleOf(leader.node);
        const isFinal =
          terms.add(leader.term).size >= MAX_LEADERS && mayGiveUp && cluster.view.now >= halfTime;
        return obstacle && { ...obstacle, isFinal };
      },
    );
    cluster.awaited = null;
    return isReached;
  }

  send(node: NodeIndex, body: unknown): void {
    this.responses.push(this.parts.controls.request(node, body));
  }

  /** Says what the requests for the current goal have got. */
  unserved(leader: NodeIndex): Obstacle {
    const { responses } = this;
    const last = responses.findLast((response) => response() !== undefined);
    const outcome =
      last === undefined ? 'none got a response' : `the last response is ${formatResponse(last())}`;
    return { nodes: [leader], what: `${responses.length} requests had no effect, and ${outcome}` };
  }

  private nextWrite({ body, isDeclared }: WriteSource): unknown {
    return ownRequest(body(this.serial++), isDeclared ? { option: WRITE_OPTION } : {});
  }

  private *commit(): Routine<boolean> {
    const { commitWatch: watch } = this;
    const {
      writes,
      cluster: { view },
    } = this.parts;
    if (writes === null || watch?.isCommitDue !== true) return true;
    watch.reset();
    const since = view.now;
    let last = { commits: 0, retryAt: since };
    return yield* this.reach('commit', 'the commit of a new request', (leader) => {
      if (watch.commits >= CONVINCING_COMMITS) return null;
      if (watch.commits > last.commits || view.now >= last.retryAt) {
        this.send(leader, this.nextWrite(writes));
        // The pauses grow, so that a slow leader is not flooded. Each listed body gets its turn within one.
        const pause = Math.max(this.timeout / 2, (view.now - since) / 8) / Math.max(1, writes.listed.length);
        last = { commits: watch.commits, retryAt: view.now + pause };
      }
      return this.unserved(leader);
    });
  }

  private *catchUp(): Routine<boolean> {
    const { cluster } = this.parts;
    const { highestApplied } = cluster.membership;
    if (cluster.reader.declared.applied === undefined) return true;
    return yield* this.reach('catch-up', 'all members to catch up', (leader) => {
      const own = cluster.member(leader);
      // After a restart of all members, Raft commits nothing until the next entry.
      const target = appliedIndexOf(own) < highestApplied ? appliedIndexOf(own) : highestApplied;
      for (const node of cluster.replicasOf(leader)) {
        const [member, name] = [cluster.member(node), cluster.view.name(node)];
        const nodes = [node, leader];
        if (appliedIndexOf(member) < target)
          return { nodes, what: `${name} has applied index ${appliedIndexOf(member)} of ${target}` };
        if (member?.configuration?.key !== own?.configuration?.key)
          return {
            nodes,
            what: `${name} has another configuration than its leader`,
            cause: OTHER_CONFIGURATION,
          };
      }
      return null;
    });
  }
}
