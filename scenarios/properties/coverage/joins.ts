import type { MembershipNote } from '../../../core/controller/index.ts';
import { isMembershipPayload } from '../../nodes/raft-cluster/membership-kinds.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View } from '../cluster.ts';
import { STEPS } from '../joining/join-progress.ts';
import type { JoinStep } from '../joining/join-progress.ts';
import { sometimes } from './coverage.ts';
import { canExchange } from '../availability/conditions.ts';

type Audit = Extract<MembershipNote, { kind: 'join-audit' }>;

const STEP_DESCRIPTIONS: Readonly<Record<JoinStep, string>> = {
  network: 'the network check runs',
  state: 'the state check runs',
  consistency: 'the consistency check runs',
  reservation: 'the node is being reserved',
  entry: 'the entry that adds the node is not committed yet',
  binding: 'the node is being bound to the cluster',
};

/** One coverage property for each step of a join, in order. */
const INTERRUPTED = STEPS.map((step) =>
  sometimes(
    `join-interrupted-at-${step}`,
    `The leader or the joining node crashes, or they lose contact, while ${STEP_DESCRIPTIONS[step]}.`,
    ['S2.5'],
  ),
);

/** Returns the family of coverage properties for faults that interrupt the steps of a join. */
export function joinCoverage(): ClusterFamily {
  return {
    name: 'joins-seen',
    properties: INTERRUPTED,
    monitor: (view, report) => new JoinCoverage(view, report),
  };
}

/** A join in progress. */
interface ActiveJoin {
  readonly leader: number;
  readonly target: number;
  /** The index of the current step in {@link STEPS}. */
  step: number;
  /**
   * Whether the leader and the node were connected when the step began, and have not been interrupted since.
   */
  isIntact: boolean;
}

/** Tracks the joins in progress, including those in the binding step, and counts their interruptions. */
class JoinCoverage implements ClusterMonitor {
  readonly sendsOf = ['join-check'];
  private readonly view: View;
  private readonly report: Reporter;
  private open: ActiveJoin[] = [];

  constructor(view: View, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onSend(from: number, to: number, payload: Payload): void {
    if (!isMembershipPayload(payload) || payload.kind !== 'join-check' || payload.layer !== 'network') return;
    if (this.of(from, to) === undefined) {
      this.open.push({ leader: from, target: to, step: 0, isIntact: canExchange(this.view, from, to) });
    }
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'join-audit') this.onAudit(node, note);
    else if (this.open.length === 0) return;
    else if (note.kind === 'join-ended' || note.kind === 'join-given-up') this.drop(node, note.node);
    else if (note.kind === 'leadership-lost') this.drop(node, -1);
  }

  onStop(node: number): void {
    if (this.open.length === 0) return;
    for (const each of this.open) if (each.leader === node || each.target === node) this.interrupt(each);
    this.drop(node, -1);
  }

  onConditions(): void {
    if (this.open.length === 0) return;
    for (const each of this.open) {
      if (each.isIntact && !canExchange(this.view, each.leader, each.target)) this.interrupt(each);
    }
  }

  private onAudit(node: number, { node: target, layer, outcome }: Audit): void {
    const join = this.of(node, target);
    if (join === undefined) return;
    const next = STEPS.indexOf(layer) + 1;
    if (outcome !== 'passed' || next === STEPS.length) this.drop(node, target);
    else if (next > join.step) {
      join.step = next;
      join.isIntact = canExchange(this.view, node, target);
    }
  }

  private interrupt(join: ActiveJoin): void {
    const state = INTERRUPTED[join.step];
    if (join.isIntact && state !== undefined) this.report.exercise(state.id);
    join.isIntact = false;
  }

  private of(leader: number, target: number): ActiveJoin | undefined {
    return this.open.find((each) => each.leader === leader && each.target === target);
  }

  /** Forgets a leader's join of `target`, or all of its joins if `target` is -1. */
  private drop(leader: number, target: number): void {
    this.open = this.open.filter((each) => each.leader !== leader || (target >= 0 && each.target !== target));
  }
}
