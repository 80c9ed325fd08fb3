import type { Input } from '../../../sim/index.ts';
import { asImage, asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { ClockTrust } from '../tracking/clock-trust.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View, ClusterContext } from '../cluster.ts';
import { Promotions } from './promotions.ts';
import { Removals } from './removals.ts';
import { declared } from '../declaration.ts';

type State = ClusterTypes['State'];
type Durable = ClusterTypes['Durable'];

/** The properties that {@link membership} checks. */
const MEMBERSHIP = declared({ tier: 'guarantee', subject: 'join-validation' }, [
  {
    id: 'promoted-when-caught-up',
    tier: 'lemma',
    sentence:
      'A member becomes a voter only if it has everything that was committed an election timeout before the leader last heard from a peer.',
    requirements: ['S0.3', 'S0.7'],
    kind: 'always',
  },
  {
    id: 'removal-is-final',
    subject: 'membership-changes',
    sentence:
      "A member considers itself removed, or is told that it was, only after a committed configuration has removed it; nodes that have committed the removal report it in response to the member's pre-vote requests; a member that learns of its removal, from a message or from its log, records it on its disk and keeps the record over restarts; and a removed incarnation is never committed as a member again.",
    requirements: ['S0.4', 'S0.7'],
    kind: 'always',
  },
]);

/** Returns the family of properties about promoting and removing members (requirements S0.3 and S0.4). */
export function membership(context: ClusterContext): ClusterFamily {
  return {
    name: 'membership',
    properties: MEMBERSHIP,
    monitor: (view, report) => new MembershipMonitor(context, view, report),
  };
}

/** Detects what a step has changed, by comparing references, and notifies the checkers concerned. */
class MembershipMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  readonly sendsOf = ['vote-response', 'append'];
  readonly deliversOf = ['vote', 'vote-response'];
  readonly parts: readonly ClusterMonitor[];
  private readonly promotions: Promotions;
  private readonly removals: Removals;
  /** The highest index that any member has committed. */
  private committed = 0;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.parts = [ClockTrust.of(context, view)];
    this.promotions = new Promotions(context, view, report);
    this.removals = new Removals(view, report);
  }

  onDurable(node: number, before: Durable | undefined, after: Durable): void {
    const held = asImage(before);
    if (held === undefined) return;
    const image = asImage(after);
    if (held.log !== image.log) this.removals.onCompaction(node, held, image);
    if (held.removed) this.removals.onSave(node, held, image);
  }

  onStop(node: number): void {
    this.removals.onStop(node);
  }

  onDeliver(from: number, to: number, payload: Payload): void {
    if (payload.kind === 'vote') this.removals.onVoteRequest(to, from, payload);
    else if (payload.kind === 'vote-response') this.removals.onNoticeDelivered(to, payload);
  }

  onStep(node: number, before: State | undefined, after: State, input: Input<ClusterTypes> | null): void {
    this.removals.onStep(node, input);
    if (before === after) return;
    const now = asMember(after);
    if (now === undefined) return;
    const was = asMember(before);
    this.removals.checkReaction(node, now);
    if (now.commit > this.committed) {
      this.removals.onCommit(node, now);
      this.committed = now.commit;
      this.promotions.onCommit(now.commit);
    }
    if (now.durable.removed && was?.durable.removed !== true) this.removals.onRemovalKnown(node, now);
    if (was === undefined) return;
    if (was.configuration !== now.configuration) this.promotions.onConfiguration(node, was, now);
    if (was.commit !== now.commit) this.removals.checkOwnRemoval(node, now);
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (payload.kind === 'append') this.removals.onCommitSent(from, payload.commit);
    else if (payload.kind === 'vote-response' && payload.removedAt > 0)
      this.removals.onNoticeSent(from, to, payload.removedAt);
  }

  onEnd(): void {
    this.removals.onEnd();
  }
}
