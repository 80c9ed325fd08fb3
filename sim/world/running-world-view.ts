import type { Micros } from '../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../primitives/process/process.ts';
import { durableOf } from './state/simulated-node.ts';
import type { Network } from './network/network.ts';
import type { WorldState } from './state/world-state.ts';
import type {
  Inspect,
  InvariantGuard,
  LinkView,
  Standing,
  VersionState,
  WorldView,
} from '../checks/property/world-view.ts';
import type { RunSpan } from './spec/system.ts';

/** The {@link WorldView} of a running world. */
export class RunningWorldView<T extends ProcessTypes> implements WorldView<T> {
  private readonly world: WorldState<T>;
  private readonly network: Network<T>;
  readonly recoveryFrom: Micros;
  readonly plannedEnd?: Micros;
  readonly latestEnd?: Micros;
  readonly maxClockJump?: Micros;
  inspect: Inspect = (work) => work();

  /** `span` is null for a run with a given order of events, which has no phases. */
  constructor(world: WorldState<T>, network: Network<T>, span: RunSpan | null) {
    this.world = world;
    this.network = network;
    this.recoveryFrom = span?.chaos ?? Infinity;
    if (span === null) return;
    this.plannedEnd = span.chaos + span.recovery;
    if (span.maxRecovery === undefined) return;
    this.latestEnd = span.chaos + Math.max(span.recovery, span.maxRecovery);
    if (span.maxClockJump !== undefined) this.maxClockJump = span.maxClockJump;
  }

  get nodeCount(): number {
    return this.world.machines.length;
  }

  get now(): Micros {
    return this.world.now;
  }

  get events(): number {
    return this.world.events;
  }

  get currentEvent(): number | undefined {
    return this.world.events > this.world.completedEvents ? this.world.events : undefined;
  }

  get conditionVersion(): number {
    return this.world.conditionVersion;
  }

  get invariantGuard(): InvariantGuard | undefined {
    return this.world.system.invariantGuard;
  }

  name(node: NodeIndex): string {
    return this.world.machine(node).name;
  }

  isMember(node: NodeIndex): boolean {
    return this.world.machine(node).member;
  }

  isUp(node: NodeIndex): boolean {
    return this.world.machine(node).up;
  }

  isPaused(node: NodeIndex): boolean {
    return this.world.machine(node).paused;
  }

  savingSince(node: NodeIndex): Micros {
    return this.world.machine(node).savingSince;
  }

  takenUntil(node: NodeIndex): Micros {
    return this.world.machine(node).takenUntil;
  }

  state(node: NodeIndex): T['State'] | undefined {
    return this.world.machine(node).released;
  }

  durable(node: NodeIndex): T['Durable'] | undefined {
    return durableOf(this.world.machine(node).disk);
  }

  localClock(node: NodeIndex): Micros {
    return this.world.machine(node).clock.read(this.world.now);
  }

  trueTimeOf(node: NodeIndex, local: Micros): Micros {
    return this.world.machine(node).clock.trueTimeOf(local);
  }

  driftPpm(node: NodeIndex): number {
    return this.world.machine(node).clock.ppm;
  }

  starts(node: NodeIndex): number {
    return this.world.machine(node).starts;
  }

  version(node: NodeIndex): VersionState | undefined {
    const { version } = this.world.machine(node);
    if (version?.isMigration !== true) return version?.running;
    if (version.installed === 'old') return 'unmigrated';
    return version.isChanging ? 'migrating' : 'migrated';
  }

  sources(): readonly string[] {
    return this.world.system.sources?.() ?? [];
  }

  standingOf(node: NodeIndex): Standing | undefined {
    return this.world.system.standingOf?.(node, this);
  }

  link(from: NodeIndex, to: NodeIndex): LinkView {
    return this.network.link(from, to).view;
  }

  linkWorks(a: NodeIndex, b: NodeIndex): boolean {
    const runs = (node: NodeIndex): boolean => {
      const { up, diskFull, diskSlow } = this.world.machine(node);
      return up && !this.isPaused(node) && diskFull === 0 && diskSlow.length === 0;
    };
    return (
      runs(a) &&
      runs(b) &&
      (a === b || (this.network.link(a, b).isAsUsual && this.network.link(b, a).isAsUsual))
    );
  }

  heldUpUntil(from: NodeIndex, to: NodeIndex): Micros {
    return this.network.link(from, to).lastArrival;
  }
}
