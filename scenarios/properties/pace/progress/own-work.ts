// Property: work-gets-done, for the work that needs no other member.
import type { ControllerState } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { FORWARDED_WITHIN, leaderMissedWithin } from '../../bounds.ts';
import type { MemberState } from '../../cluster.ts';
import { hasMember, isVoterIn } from '../../tracking/log-reading.ts';
import type { MemberChecker } from '../member-checker.ts';
import type { Activity } from '../record/activity.ts';
import { isCampaigning, isFreeToChange } from '../../tracking/steps/step.ts';
import type { Deadlines } from './deadlines.ts';

/** Checks that one member's periodic work and retries go on, each at the interval in its settings. */
export class OwnWork {
  private readonly node: number;
  private readonly deadlines: Deadlines;

  constructor(node: number, deadlines: Deadlines) {
    this.node = node;
    this.deadlines = deadlines;
  }

  /** Checks the member's work in its present state. */
  check(
    { activity, requests }: MemberChecker,
    state: MemberState,
    controller: ControllerState | undefined,
  ): void {
    if (!state.durable.removed && controller?.cluster !== 0) this.checkRaft(activity, state);
    if (controller === undefined) return;
    this.checkPeriodicWork(activity, controller);
    this.checkRetries(activity, controller);
    // This timeout is documented, so it has no tolerance.
    this.expect('responded to a request that it has forwarded', requests.forwardedSince, FORWARDED_WITHIN, 1);
  }

  private checkRaft(activity: Activity, state: MemberState): void {
    const { changedAt } = activity;
    const { options } = state.fixed;
    if (state.replica.applied < state.commit)
      this.expect('applied its committed entries', activity.appliedAt, options.applyDelay);
    if (state.role.kind === 'leader') {
      const since = this.oldestAmongPeers(state, activity.replicatedAt, changedAt);
      this.expect('sent an append to every member', since, options.heartbeatInterval);
    } else if (isCampaigning(state)) {
      const since = Math.max(changedAt, activity.sentAt('vote'));
      // A transfer starts an election within the vote guard. A timer that fires in the guard is drawn again.
      const mayFireInGuard = since + options.electionTimeout < activity.heardAt + options.heartbeatTimeout;
      const afterGuard = mayFireInGuard ? activity.heardAt + leaderMissedWithin(options) - since : 0;
      this.expect('requested votes again', since, Math.max(2 * options.electionTimeout, afterGuard), 2);
      if (activity.deniedAt > since)
        this.expect(
          'requested a vote that has become available',
          activity.deniedAt,
          options.heartbeatTimeout / 2,
        );
    } else if (isVoterIn(state.configuration, this.node, state.durable.incarnation)) {
      const { yieldedAt, heardAt } = activity;
      if (yieldedAt > heardAt) this.expect('started an election', yieldedAt, 2 * options.heartbeatTimeout);
      else this.expect('started an election', heardAt, leaderMissedWithin(options));
    }
  }

  private checkPeriodicWork(activity: Activity, { fixed, raft, cluster, membership }: ControllerState): void {
    const { heartbeat, stateSyncInterval, gossip, discovery } = fixed.settings;
    this.expect('run its repair task', activity.repairedAt, stateSyncInterval);
    if (cluster === 0 && discovery.seeds.some((seed) => seed !== this.node)) {
      // Each newly found node restarts the wait.
      const since = Math.max(activity.sentAt('hello'), activity.greetedAt);
      this.expect('searched for its cluster', since, discovery.retry.max);
    }
    if (raft.durable.removed || !hasMember(raft.configuration, this.node, raft.durable.incarnation)) return;
    const since = this.oldestAmongPeers(raft, activity.beatAt, activity.changedAt);
    this.expect('sent a heartbeat to every member', since, heartbeat.interval);
    if (raft.configuration.members.length === 1 || membership.gossip.entries.length === 0) return;
    const probedAt = Math.max(activity.changedAt, activity.sentAt('gossip-ping'));
    this.expect('probed another node', probedAt, gossip.probeTimeout + gossip.probeInterval);
  }

  private checkRetries(activity: Activity, { fixed, raft, cluster, membership }: ControllerState): void {
    const { join, operate } = fixed.settings;
    const { joining, operating } = membership;
    const isForwarding = joining.forwarding.pending.length + operating.forwarding.pending.length > 0;
    if (isForwarding && raft.leader >= 0 && raft.leader !== this.node) {
      for (const [kind, { pending }, interval] of [
        ['join-ask', joining.forwarding, join.retryInterval],
        ['operate-ask', operating.forwarding, operate.retryInterval],
      ] as const) {
        const isDue = pending.some(
          (each) =>
            each.succeededAt < 0 && each.sentTerm <= raft.durable.term && [0, cluster].includes(each.cluster),
        );
        const since = Math.max(activity.changedAt, activity.sentAt(kind));
        if (isDue) this.expect('sent a pending request to the leader again', since, interval);
      }
    }
    const { term, operations } = operating.serving;
    // A leader that is free, and has applied its log, has responded to every change and transfer that it was given.
    const isIdle = isFreeToChange(raft) && raft.replica.applied === raft.commit && term === raft.durable.term;
    if (isIdle && operations.some(({ waiting }) => waiting))
      this.expect("submitted an operator's request again", activity.busyAt, operate.retryInterval);
    const { job, unbound } = joining.leading;
    if (job !== null && job.params.node !== this.node && job.step !== 'entry' && job.step !== 'binding') {
      const since = activity.sentAt(job.step === 'reservation' ? 'join-reserve' : 'join-check');
      this.expect('repeated the current step of a join', since, join.retryInterval);
    }
    if (unbound.some(({ address, failure }) => address === null && failure === null))
      this.expect('repeated its message to a new member', activity.sentAt('join-bind'), join.retryInterval);
  }

  /** Returns the earliest of the times of the other members, but not one before `floor`. */
  private oldestAmongPeers({ configuration }: MemberState, times: readonly Micros[], floor: Micros): Micros {
    let oldest = Infinity;
    for (const { id } of configuration.members)
      if (id !== this.node) oldest = Math.min(oldest, times[id] ?? 0);
    return Math.max(oldest, floor);
  }

  private expect(what: string, since: Micros, within: Micros, tolerance?: number): void {
    this.deadlines.check({ node: this.node, peers: [], what, since, within, tolerance });
  }
}
