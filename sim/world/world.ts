import type { Micros } from '../primitives/clock/micros.ts';
import type { ReachedState } from '../primitives/plan/awaited-state.ts';
import { incarnationInOrder } from '../primitives/plan/event-order.ts';
import type { ArmableFault, TimedRequest } from '../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../primitives/process/process.ts';
import type { Inspect, WorldView } from '../checks/property/world-view.ts';
import { streams } from '../primitives/random/streams.ts';
import type { Streams } from '../primitives/random/streams.ts';
import { AcceptanceDriver } from './events/acceptance-driver.ts';
import { Additions } from './events/additions.ts';
import { Agenda } from './events/agenda.ts';
import type { KeptPlan } from './events/agenda.ts';
import { EffectExecutor } from './events/effect-executor.ts';
import { EventDispatcher, PROGRAMS_ARE_ASYNC } from './events/event-dispatcher.ts';
import { GivenOrder, FIXED_PROFILE } from './events/given-order.ts';
import { Probes } from './events/probes.ts';
import { StateWaits } from './events/state-waits.ts';
import { FaultInjector } from './faults/fault-injector.ts';
import { FaultResolver } from './faults/fault-resolver.ts';
import { LinkFaults } from './faults/link-faults.ts';
import { StallWatch } from './limits/stall-watch.ts';
import { StormWatch, defaultEventsPerSecond } from './limits/storm-watch.ts';
import { TimerLoopWatch } from './limits/timer-loop-watch.ts';
import { Network } from './network/network.ts';
import { peerOf } from './network/peer-condition.ts';
import { incarnations } from './nodes/incarnations.ts';
import { machineOf } from './nodes/machines.ts';
import { NodePower } from './nodes/node-power.ts';
import { ReadyList } from './nodes/ready-list.ts';
import { PropertyChecker } from './property-checker.ts';
import { RunningWorldView } from './running-world-view.ts';
import type { RunResult, RunSpec } from './spec/run-spec.ts';
import type { SettlingProcess } from './spec/settling-process.ts';
import { checkSpec } from './spec/spec-check.ts';
import { EffectListPool, RecordingOutbox } from './state/effects.ts';
import { EventRecorder } from './state/event-recorder.ts';
import { Hooks } from './state/hooks.ts';
import type { SimulatedNode } from './state/simulated-node.ts';
import {
  ACCEPTANCE,
  CLIENT_REQUEST,
  DROP,
  DURABLE,
  FAULT,
  FAULT_END,
  FLAP,
  MESSAGE,
  OUTDATED,
  PLAN_REQUEST,
  PROBES,
  RECOVERY,
  RESUME,
  START,
  TIMER,
} from './state/world-event.ts';
import type { WorldEvent } from './state/world-event.ts';
import { WorldState } from './state/world-state.ts';

/** The step that a process is executing, for a caller that can discard the stack of {@link World.step}. */
export interface RunningStep {
  /** Whether a process has been called, and has not returned. */
  isRunning(): boolean;
  /** The name of that process's node, or null if none is running. */
  node(): string | null;
  /** Completes the event whose stack was discarded, as if its step had thrown the error. */
  abort(error: Error): void;
}

/** A simulation run in progress, which the caller advances event by event with {@link World.step}. */
export class World<T extends ProcessTypes> {
  /** Handles one event. Returns false, having done nothing, when the run is over. */
  step(): boolean {
    const { world, checker } = this;
    if (this.dispatcher.isUnsettled) throw new Error(PROGRAMS_ARE_ASYNC);
    while (!this.isOver) {
      // Inputs that waited in an inbox go first, because they arrived before anything in the queue.
      if (!this.dispatcher.takeWaiting()) {
        const event = world.queue.pop();
        if ((event === null || event.time > this.end) && !this.prolong(event?.time ?? Infinity)) return false;
        if (event === null || event.time > this.end) {
          this.finish(this.order === undefined ? this.end : world.now);
          return false;
        }
        if (event.time > world.now) {
          // Time is about to advance, so run the stall checks and wake-ups that are due before the event.
          if (this.stallWatch.dueAt < event.time && this.checkForStall(event.time)) return false;
          if (checker.nextWake < event.time && !this.wakeUntil(event.time - 1)) return false;
          world.now = event.time;
        }
        // A stale or queued event is not a step.
        if (!this.dispatch(event)) continue;
      }
      if (!this.dispatcher.isUnsettled) this.afterEvent();
      return true;
    }
    return false;
  }

  /**
   * Passes an event to its handler, which then owns it: the handler releases it to the pool or queues it
   * again. Returns whether the event counts as a step, in which case the handler has called
   * `WorldState.handle`.
   */
  private dispatch(event: WorldEvent<T>): boolean {
    switch (event.kind) {
      case MESSAGE:
      case CLIENT_REQUEST:
        return this.dispatcher.arrive(event);
      case TIMER:
        return this.dispatcher.timerDue(event);
      case DURABLE:
        return this.executor.saveDone(event);
      case START:
        return this.dispatcher.powerOn(event);
      case FAULT:
        return this.injectPlanned(event);
      case FAULT_END:
        return this.injector.end(event);
      case FLAP:
        return this.injector.flap(event);
      case PLAN_REQUEST:
        return this.sendPlannedRequest(event);
      case RESUME:
        return this.injector.resume(event);
      case RECOVERY:
        this.network.recover();
        this.injector.recover(event);
        return true;
      case PROBES:
        this.probes.send(event, this.additions);
        return false;
      case ACCEPTANCE:
        this.end = Math.max(this.end, this.acceptance?.resume(event) ?? 0);
        this.isOver = this.checker.endsRun;
        return false;
      case OUTDATED:
        this.world.pool.release(event);
        return false;
      default:
        throw new Error(`unknown event ${event.kind}`);
    }
  }

  /** Runs the checks that follow every event, once all its effects have been performed. */
  private afterEvent(): void {
    const { world, checker } = this;
    this.waits.checkConditions();
    if (world.events >= this.stormWatch.dueAt) this.checkForStorm(this.stormWatch);
    if (world.events >= this.timerLoopWatch.dueAt) this.checkForStorm(this.timerLoopWatch);
    const stopped = world.recorder !== null && !world.recorder.end();
    world.completedEvents = world.events;
    if (stopped || checker.endsRun) this.isOver = true;
  }

  /** The read-only view of the whole simulation that monitors get. */
  readonly view: WorldView<T>;
  readonly additions: Additions<T>;
  /** Replaces the view's {@link WorldView.inspect}, since only the host can hide code from the user. */
  readonly hideInspections: (hide: Inspect) => void;
  private readonly spec: RunSpec<T>;
  /** The true time at which the run ends, which may be raised. It is Infinity for an explicit order. */
  private end: Micros;
  private readonly world: WorldState<T>;
  private readonly checker: PropertyChecker<T>;
  private readonly dispatcher: EventDispatcher<T>;
  private readonly executor: EffectExecutor<T>;
  private readonly network: Network<T>;
  private readonly power: NodePower<T>;
  private readonly injector: FaultInjector<T>;
  private readonly resolver: FaultResolver<T>;
  private readonly agenda: Agenda<T>;
  private readonly waits: StateWaits<T>;
  /** The state that each postponed fault has already reached, by its index in the plan. */
  private readonly postponed = new Map<number, ReachedState>();
  private readonly probes: Probes<T>;
  private readonly acceptance: AcceptanceDriver<T> | undefined;
  private readonly stallWatch: StallWatch<T>;
  private readonly stormWatch: StormWatch<T>;
  private readonly timerLoopWatch: TimerLoopWatch<T>;
  private readonly order: GivenOrder<T> | undefined;
  private isOver = false;
  private stalled = false;

  constructor(spec: RunSpec<T>, random: Streams = streams(spec.seed)) {
    checkSpec(spec);
    this.spec = spec;
    const order = spec.order === undefined ? undefined : new GivenOrder<T>(spec.order);
    const profile = order === undefined ? spec.profile : FIXED_PROFILE;
    this.order = order;
    this.end = order === undefined ? spec.span.chaos + spec.span.recovery : Infinity;
    const recorder = spec.trace === undefined ? null : new EventRecorder<T>(spec.trace);
    const hooks = new Hooks<T>(spec.system.messageKinds, spec.system.stateParts);
    const machines: SimulatedNode<T>[] = [];
    for (const node of spec.system.nodes)
      machines.push(machineOf(node, machines, profile, random, order?.clock));
    const names = machines.map(({ name }) => name);
    const world = new WorldState<T>(spec.system, profile, random, machines, hooks, recorder, order);
    recorder?.attach(world);
    const network = new Network<T>(world, profile.network);
    const view = new RunningWorldView<T>(world, network, order === undefined ? spec.span : null);
    this.probes = new Probes<T>(world);
    const checker = new PropertyChecker<T>(spec.families, spec.properties, view, spec.watch, {
      probes: this.probes,
      accept: spec.accept,
      instances: spec.system.instances,
    });
    for (const monitor of checker.monitors) hooks.attach(monitor);
    const lists = new EffectListPool<T>();
    const outbox = new RecordingOutbox<T>(lists.take(), names, recorder !== null);
    outbox.peers = (node, other) => peerOf(world, network, node, other);
    outbox.statedRequests = spec.system.requests ?? [];
    outbox.sparesMocks = spec.system.sparesMocks === true;
    outbox.profile = profile;
    outbox.followsFault = () => world.counts.faults.size > 0;
    outbox.isRecovering = () => world.now >= spec.span.chaos;
    outbox.chaosLeft = () => spec.span.chaos - world.now;
    outbox.armedAt = (node) => world.machine(node).armed;
    outbox.isDnsDown = () => network.link(outbox.node, outbox.node).cut;
    const readyList = new ReadyList<T>();
    const power = new NodePower<T>(world, lists, network);
    const isolate = (fault: ArmableFault): void => {
      this.injector.isolate(fault);
    };
    const executor = new EffectExecutor<T>({
      world,
      network,
      power,
      readyList,
      lists,
      outbox,
      isolate,
      pause: (machine, { fault }) => this.injector.pauseInStep(machine, fault),
    });
    const incarnationOf = incarnations(random);
    this.dispatcher = new EventDispatcher<T>({
      world,
      network,
      executor,
      readyList,
      outbox,
      nextIncarnation:
        order === undefined
          ? () => incarnationOf(world.machines.reduce((all, { starts }) => all + starts, 0))
          : ({ index, starts }) => incarnationInOrder(index, starts),
      observer: checker,
    });
    this.network = network;
    this.power = power;
    this.executor = executor;
    this.resolver = new FaultResolver<T>(world, view);
    const links = new LinkFaults<T>(world, network, (name) => this.resolver.index(name));
    this.injector = new FaultInjector<T>(world, this.power, this.executor, this.resolver, links);
    this.world = world;
    this.agenda = new Agenda<T>(world, spec.plan);
    this.waits = new StateWaits<T>(world, view, [...spec.plan.faults, ...spec.plan.requests]);
    const { agenda } = this;
    this.additions = new Additions<T>({ world, machines, names, network, links, power, agenda });
    if (order !== undefined) hooks.attach(order.attach({ world, view, power, agenda }));
    const phaseOf = order === undefined ? spec.system.acceptance?.bind(spec.system) : undefined;
    this.acceptance =
      phaseOf && new AcceptanceDriver<T>(phaseOf, world, view, { additions: this.additions, network });
    this.view = view;
    this.hideInspections = (hide) => {
      view.inspect = hide;
    };
    this.checker = checker;
    this.stallWatch = new StallWatch<T>(spec.system, spec.span, view);
    const limit = spec.span.eventsPerSecond ?? defaultEventsPerSecond(machines.length);
    this.stormWatch = new StormWatch<T>(world, limit);
    this.timerLoopWatch = new TimerLoopWatch<T>(world, limit);
    this.schedule();
  }

  /**
   * Whether a program's step is waiting for its promises to settle. The caller must let them settle, and call
   * {@link World.settle} before the next event.
   */
  get unsettled(): boolean {
    return this.dispatcher.isUnsettled;
  }

  get runningStep(): RunningStep {
    const { dispatcher, world } = this;
    return {
      isRunning: () => dispatcher.stepping >= 0,
      node: () => (dispatcher.stepping < 0 ? null : world.machine(dispatcher.stepping).name),
      abort: (error) => {
        dispatcher.reportError(world.machine(dispatcher.stepping), error);
        this.afterEvent();
      },
    };
  }

  /** See {@link System.pending}. */
  get waitingFor(): string | null {
    return this.spec.system.pending?.(this.view) ?? null;
  }

  /** Whether any node runs a program. */
  get hasPrograms(): boolean {
    return this.world.machines.some(({ program }) => program !== null);
  }

  /** The process of the node with this name, if it runs a program or a server. */
  programOf(node: string): SettlingProcess<T> | null {
    return this.world.machines.find(({ name }) => name === node)?.program ?? null;
  }

  /**
   * Reseeds all random streams, so that the run diverges from here. `kept` selects the items of the plan that
   * continue, and all other faults end now. Without `kept`, active faults run their course and no further
   * fault is injected.
   */
  branchOff(seed: string, kept?: KeptPlan): void {
    this.world.streams.redraw(seed);
    this.agenda.keepOnly(kept ?? { faults: new Set() });
    if (kept !== undefined) this.injector.endAllBut(kept.faults);
  }

  /** The requests that monitors have sent so far. */
  get probed(): readonly TimedRequest[] {
    return this.probes.sent;
  }

  /** Ends the run now, with the final checks of its monitors, unless it is over already. */
  endNow(): void {
    if (!this.isOver) this.finish(this.world.now);
  }

  /** Completes a program's step, after all its promises have settled. */
  settle(): void {
    this.dispatcher.settle();
    this.afterEvent();
  }

  /** Returns the result so far. It is final once {@link World.step} has returned false. */
  result(): RunResult {
    const { world, checker } = this;
    const { violation } = checker;
    const { faults, ...counts } = world.counts;
    return {
      verdict: violation === null ? 'passed' : 'violated',
      virtualMicros: world.now,
      events: world.events,
      hash: world.hash.digest(),
      ...(world.outcomeHash !== null && { outcomeHash: world.outcomeHash.digest() }),
      properties: checker.results(),
      measures: checker.measures(),
      violation,
      ...(this.spec.accept !== undefined && { accepted: checker.accepted }),
      counts: { ...counts, faults: Object.fromEntries([...faults].sort(([a], [b]) => (a < b ? -1 : 1))) },
      ...(this.stalled ? { stalled: true } : {}),
      ...(checker.neverStarted !== null && { neverStarted: checker.neverStarted }),
      ...(this.order?.skipped[0] !== undefined && { skippedSteps: this.order.skipped }),
      ...(checker.claims.length > 0 && { monitorObligations: checker.claims }),
      waitingFor: this.waitingFor,
    };
  }

  /**
   * Returns the individual observations of each measure, so that those of many runs can be summarised
   * together.
   */
  observations(): ReadonlyMap<string, readonly number[]> {
    return this.checker.observed;
  }

  /** Returns the highest observation of each measure. */
  peaks(): PropertyChecker<T>['peaks'] {
    return this.checker.peaks;
  }

  private injectPlanned(event: WorldEvent<T>): boolean {
    const position = event.number;
    const { chaos } = this.spec.span;
    const planned = this.agenda.fault(position);
    const reached =
      planned?.after &&
      (this.postponed.get(position) ?? this.waits.admit(event, planned, planned.after, chaos));
    if (reached === null) return false;
    this.world.pool.release(event);
    if (planned === undefined) return false;
    const bound = reached === undefined ? planned : reached.bind(planned);
    if (bound && this.injector.mustWait(bound.fault) && this.agenda.postpone(position, chaos)) {
      if (reached) this.postponed.set(position, reached);
      return false;
    }
    if (reached && bound) this.world.hooks.waitEnd(position, { ...bound, at: this.world.now });
    this.injector.inject(planned.fault, position, reached);
    return true;
  }

  /** Delivers a request of the plan to its node, without network latency. */
  private sendPlannedRequest(event: WorldEvent<T>): boolean {
    const { world } = this;
    const position = event.number;
    const planned = this.agenda.request(position);
    const end = world.now < this.spec.span.chaos ? this.spec.span.chaos : this.end;
    const reached = planned?.after && this.waits.admit(event, planned, planned.after, end);
    if (reached === null) return false;
    const bound = reached === undefined ? planned : reached.bind(planned);
    if (reached && bound) world.hooks.waitEnd(position, { ...bound, at: world.now });
    const request = bound === undefined ? null : world.system.translate(bound.node, bound.body, this.view);
    if (request === null) {
      world.pool.release(event);
      world.handle(DROP, 0, position, PLAN_REQUEST);
      if (world.recorder !== null) world.recorder.begin('skipped', { position, request: planned });
      return true;
    }
    world.hooks.plannedRequest(position);
    event.kind = CLIENT_REQUEST;
    event.node = request.node;
    event.from = -1;
    event.sentAt = world.now;
    event.payload = request.body;
    return this.dispatcher.arrive(event);
  }

  /** Wakes the monitors that are due up to the given time. Returns false if that ends the run. */
  private wakeUntil(until: number): boolean {
    while (this.checker.nextWake <= until) {
      this.world.now = Math.max(this.world.now, this.checker.nextWake);
      this.checker.wake();
      if (this.checker.endsRun) {
        this.isOver = true;
        return false;
      }
    }
    return true;
  }

  /** Runs the stall checks that are due before the next event. Returns true if the run has ended. */
  private checkForStall(next: Micros): boolean {
    while (this.stallWatch.dueAt < next) {
      const at = this.stallWatch.dueAt;
      if (!this.wakeUntil(at)) return true;
      if (this.stallWatch.check()) {
        this.stalled = true;
        this.finish(at);
        return true;
      }
    }
    return false;
  }

  /**
   * Extends the run towards the next event, as far as a monitor needs for its verdict. Returns false if a monitor
   * has ended the run.
   */
  private prolong(next: Micros): boolean {
    while (this.end < next) {
      // A check that is due before the end may find that it needs more time.
      if (!this.wakeUntil(this.end)) return false;
      const end = this.checker.overtime(this.end);
      if (end === this.end) break;
      this.end = end;
    }
    return true;
  }

  private checkForStorm(watch: Pick<StormWatch<T>, 'check'>): void {
    const storm = watch.check();
    if (storm !== null) this.checker.eventLimitExceeded(storm);
  }

  /** Ends a run that has reached its end or has stalled. Only such a run calls the monitors' `onEnd`. */
  private finish(at: Micros): void {
    if (!this.wakeUntil(at)) return;
    this.isOver = true;
    this.world.now = at;
    for (const planned of this.waits.missed()) this.world.hooks.stateMissed(planned);
    this.world.hooks.end();
  }

  /** Queues the initial starts of the nodes, and the plan. */
  private schedule(): void {
    const { world, spec } = this;
    spec.system.nodes.forEach((node, index) => {
      if (node.autostart && this.order?.startsExplicitly(node.name) !== true)
        this.power.scheduleStart(world.machine(index), 0);
    });
    if (this.order === undefined) this.agenda.schedule(spec.span.chaos, this.end);
    if (this.view.latestEnd !== undefined) this.probes.startAt(spec.span.chaos);
    this.acceptance?.schedule(spec.span);
  }
}
