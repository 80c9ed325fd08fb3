import { BoundedSteps } from '../../checks/acceptance/bounded-steps.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { AcceptancePhase, Routine } from '../../world/spec/acceptance.ts';
import { hasVoter } from '../members/configuration.ts';
import { ClusterGoals } from './cluster-goals.ts';
import type { PhaseParts } from './cluster-goals.ts';
import { operationStep } from './operation-step.ts';
import { ANY_OPERATION, OPERATION_STEPS } from './steps.ts';

/** The number of writes that a deposed leader gets. Its successor adds a no-op entry, and two or three writes with their retries. */
const BACKLOG = 10;

/**
 * The acceptance phase of a declared cluster. It begins as the faults end. If other properties need a quiet recovery, it
 * begins after that, and is followed by another.
 */
export class ClusterAcceptance implements AcceptancePhase<ProcessTypes> {
  readonly routine: Routine;
  readonly observer: Monitor<ProcessTypes>;
  readonly skipsRecovery: boolean;
  private readonly parts: PhaseParts;
  private readonly steps: BoundedSteps<ProcessTypes>;
  private readonly goals: ClusterGoals;
  /** The members that faults have taken away, the latest first. */
  private lastAway: readonly NodeIndex[] = [];
  private hasOperated = false;

  constructor(parts: PhaseParts, names: readonly string[], needsQuiet: boolean) {
    const { cluster, controls } = parts;
    this.parts = parts;
    this.steps = new BoundedSteps(controls, {
      continuesAfterMiss: true,
      // A lagging member needs only its leader, and every other goal may need any member of the majority.
      uncounted: (since, { nodes }) =>
        cluster.backoffs.timeAmong(nodes.length > 1 ? nodes : cluster.majority, since),
    });
    this.goals = new ClusterGoals(parts, this.steps);
    this.skipsRecovery = !needsQuiet;
    this.routine = this.run(names);
    this.observer = {
      parts: [this.goals.commitWatch ?? cluster],
      onFault: (fault, hasEnded) => {
        if (hasEnded || (fault.kind !== 'isolate' && fault.kind !== 'crash' && fault.kind !== 'pause'))
          return;
        const hit = cluster.reader.members.filter((node) => cluster.view.name(node) === fault.node);
        this.lastAway = [...new Set([...hit, ...this.lastAway])];
      },
      onAcceptance: (result) => {
        if (result.kind !== 'missed' || result.goal.name !== 'catch-up') return;
        for (const node of result.obstacle.nodes.slice(0, 1)) cluster.markStuck(node);
      },
    };
  }

  private *run(names: readonly string[]): Routine {
    if (names.length === 0) return;
    const { recoveryFrom, plannedEnd = recoveryFrom } = this.parts.cluster.view;
    // An operation or a failover could cure what the faults have left.
    const all = names[0] === 'commit' || names[0] === 'stayAway' ? names : ['commit', ...names];
    yield* this.steps.perform(all.map((name) => ({ name, perform: () => this.perform(name) })));
    if (!this.skipsRecovery) yield* this.pause(plannedEnd - recoveryFrom, () => false);
  }

  private *perform(step: string): Routine<boolean> {
    const operation = OPERATION_STEPS.find((kind) => kind === step);
    if (operation !== undefined) return yield* this.operate([operation]);
    if (step === ANY_OPERATION) return this.hasOperated || (yield* this.operate(this.declaredOperations()));
    if (step === 'stayAway') yield* this.workWithout(this.minorityOf(this.lastAway));
    if (step === 'failover') {
      const away = this.minorityWithLeader();
      if (away.length === 0) return false;
      yield* this.workWithout(away);
    }
    if (step === 'conflictingLogs' && !(yield* this.electWithConflictingLogs())) return false;
    return yield* this.works();
  }

  /** Performs the first of the operations that a node fits. Returns false if there is none. */
  private *operate(kinds: typeof OPERATION_STEPS): Routine<boolean> {
    for (const kind of kinds) {
      if (!(yield* operationStep(kind, this.parts, this.goals))) continue;
      this.hasOperated = true;
      return true;
    }
    return false;
  }

  /** Returns the declared operations, beginning with those that have met the faults. */
  private declaredOperations(): typeof OPERATION_STEPS {
    const { cluster, planned } = this.parts;
    return OPERATION_STEPS.filter(
      (kind) => cluster.reader.declared.operations?.[kind] !== undefined,
    ).toSorted((a, b) => Number(planned.includes(b)) - Number(planned.includes(a)));
  }

  /**
   * Cuts the leader off with a backlog, and lets its successor commit fewer entries. Then the two are swapped, so that a
   * bare majority must elect a leader although its longest log does not have the latest term. Returns false if the
   * cluster cannot spare its leader, or no request is known to add an entry.
   */
  private *electWithConflictingLogs(): Routine<boolean> {
    const { cluster, controls } = this.parts;
    const leader = cluster.leader()?.node;
    const [deposed] = leader === undefined ? [] : this.minorityOf([leader]);
    if (deposed === undefined || !this.goals.canWrite) return false;
    this.isolate([deposed]);
    this.goals.sendWrites(deposed, BACKLOG);
    yield;
    const away = (yield* this.works()) ? this.minorityWithLeader() : [];
    // Both happen at the same instant, so the successor cannot repair the log of the deposed leader.
    controls.fault({ kind: 'heal', target: 'all' });
    if (away.length === 0) yield;
    yield* this.workWithout(away);
    return true;
  }

  /** Returns the leader and as many of its followers as a quorum can do without. */
  private minorityWithLeader(): readonly NodeIndex[] {
    const { cluster } = this.parts;
    const leader = cluster.leader()?.node;
    if (leader === undefined) return [];
    const away = this.minorityOf([leader, ...cluster.replicasOf(leader)]);
    return away.includes(leader) || !away.some((node) => cluster.isStuck(node)) ? away : [];
  }

  /** Returns as many of the voters, in their order, as a quorum of working members can do without. */
  private minorityOf(candidates: readonly NodeIndex[]): readonly NodeIndex[] {
    const { cluster } = this.parts;
    const { membership, reader } = cluster;
    const working = reader.members.filter((node) => !cluster.isStuck(node));
    const away: NodeIndex[] = [];
    for (const node of candidates) {
      const rest = working.filter((other) => other !== node && !away.includes(other));
      if (hasVoter(membership.seenBy(undefined), node) && membership.isQuorum(rest)) away.push(node);
    }
    return away;
  }

  /** Cuts members off until the others have shown that they work. */
  private *workWithout(away: readonly NodeIndex[]): Routine {
    if (away.length === 0) return;
    this.isolate(away);
    yield;
    yield* this.works();
    this.parts.controls.fault({ kind: 'heal', target: 'all' });
    yield;
  }

  private isolate(nodes: readonly NodeIndex[]): void {
    const { controls } = this.parts;
    for (const node of nodes) controls.fault({ kind: 'isolate', node: controls.view.name(node) });
  }

  /** Programs may still be restarting. Other properties report one that never does. */
  private *works(): Routine<boolean> {
    const { cluster } = this.parts;
    yield* this.pause(this.goals.limit / 4, () => cluster.isCertain);
    return yield* this.goals.works();
  }

  private *pause(length: Micros, isOver: () => boolean): Routine {
    const { view } = this.parts.cluster;
    const end = view.now + length;
    while (view.now < end && !isOver()) yield;
  }
}
