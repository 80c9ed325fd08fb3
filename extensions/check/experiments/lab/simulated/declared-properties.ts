import { propertyIdOf } from '../../../../../sim/index.ts';
import type {
  DefinedSystem,
  Monitor,
  NodeIndex,
  ProcessTypes,
  PropertyFamily,
  RunSpec,
  WorldView,
} from '../../../../../sim/index.ts';
import { isInvariant } from '../../../../../sim/checks/invariants/always.ts';
import { stateViewOf } from '../../../../../sim/checks/invariants/state-view.ts';
import { thrownText } from '../../../../../sim/primitives/values/thrown-text.ts';
import { PropertyChecker } from '../../../../../sim/world/property-checker.ts';
import { isInvariantNote } from '../../../../programs/databases/shared/invariants.ts';
import type { InvariantNote } from '../../../../programs/databases/shared/invariants.ts';
import { assertionNote } from '../../../../programs/node/assert/assertion-notes.ts';
import { ASSERTIONS_HOLD } from '../../../../programs/properties/assertions.ts';
import type { StepRequest } from '../../flow/step.ts';
import type { Actor } from '../actor.ts';
import type { DeclaredViolation, ViolationDoubt } from '../declared-violation.ts';
import type { WholeResponse } from '../lab.ts';
import type { PropertyCoverage } from '../property-coverage.ts';
import { hasMemory, isCheckable, reads } from './checkable-properties.ts';
import { CoverageTally } from './coverage-tally.ts';
import { experimentView } from './experiment-view.ts';
import { plannedFormOf, plannedResponse } from './planned-requests.ts';

type Family = PropertyFamily<ProcessTypes>;
type View = WorldView<ProcessTypes>;

/** The origin of a request of the plan. */
const PLAN = -1;

/** What is known of the experiment in progress. */
interface Watch {
  readonly view: View;
  /** Whether it starts from the system's initial data, so that it has no past. */
  readonly isFromStart: boolean;
  readonly families: readonly Family[];
  /** The checker of each family that has not been violated yet. */
  readonly checkers: Map<Family, PropertyChecker<ProcessTypes>>;
  /** The invariants that have nothing to check until one of the system's requests is sent. */
  readonly awaitingRequest: Set<Family>;
  readonly actors: Actor[];
  /** The requests and responses since the last step. User code must not run within the step of the check's script. */
  readonly pending: ((monitor: Monitor<ProcessTypes>) => void)[];
  readonly violations: DeclaredViolation[];
  /** Whether the properties have seen the data before the first request. */
  hasBaseline: boolean;
  /** Whether it has a request that the system does not list. Invariants say nothing about the response to that. */
  hasUnplanned: boolean;
  /** Whether it waits without requests. An invariant that reads the time may count on those of a run. */
  isIdle: boolean;
}

/**
 * Checks the properties of the user's system in experiments. Each experiment gets new monitors, as if it were a run of
 * its own, so that they see neither the restoring of the data nor the experiments before it.
 */
export class DeclaredProperties {
  /** Receives each violation, as it occurs. */
  onViolation: (violation: DeclaredViolation) => void = () => {};
  private readonly base: DefinedSystem;
  private readonly spec: RunSpec<ProcessTypes>;
  private readonly ofDatabases: readonly Family[];
  private tally: CoverageTally | null = null;
  private families: readonly Family[] = [];
  private view: View | null = null;
  /** The latest result of each database invariant. A database reports only its changes. */
  private readonly results = new Map<string, readonly [NodeIndex, InvariantNote]>();
  private watch: Watch | null = null;

  /** `spec` is a run of `base`. */
  constructor(base: DefinedSystem, spec: RunSpec<ProcessTypes>) {
    this.base = base;
    this.spec = spec;
    this.ofDatabases = (base.programs ?? []).flatMap(({ invariants = [] }) => invariants);
  }

  /** Whether the system has no property that experiments can check. */
  get isEmpty(): boolean {
    return this.families.length === 0;
  }

  /** The violations since {@link begin}, at most one of each property. */
  get violations(): readonly DeclaredViolation[] {
    return [...(this.watch?.violations ?? [])];
  }

  /** What the experiments so far have checked. */
  get coverage(): readonly PropertyCoverage[] {
    this.count();
    return this.tally?.all ?? [];
  }

  /** Returns the monitor through which the lab's world reports its events. */
  monitor(view: View): Monitor<ProcessTypes> {
    this.view = view;
    this.families = this.spec.families.filter((family) => isCheckable(family, view));
    this.tally = new CoverageTally(this.base, this.families, this.ofDatabases);
    if (this.isEmpty) return {};
    // The data may be meant for tests, so only the service's own assertions concern its first start.
    this.begin(
      true,
      this.families.filter(({ name }) => name === ASSERTIONS_HOLD),
    );
    return {
      onStep: (...step) => this.notify((monitor) => monitor.onStep?.(...step)),
      onStop: (...stop) => this.notify((monitor) => monitor.onStop?.(...stop)),
      onNote: (node, note) => {
        this.notify((monitor) => monitor.onNote?.(node, note));
        const assertion = assertionNote(note);
        if (assertion?.kind === 'always' && this.watch !== null) this.tally?.reach(assertion.sentence);
        if (isInvariantNote(note)) this.results.set(`${node} ${note.sentence}`, [node, note]);
      },
    };
  }

  /** Begins an experiment. `isFromStart` says whether its data are the system's initial data. */
  begin(isFromStart: boolean, families = this.families): void {
    const { view, base } = this;
    if (view === null) return;
    this.count();
    const names = stateViewOf(view).nodes;
    this.watch = {
      view: experimentView(
        view,
        base.nodes.filter((name) => !names.includes(name)),
      ),
      isFromStart,
      families,
      checkers: new Map(),
      awaitingRequest: new Set(),
      actors: [],
      pending: [],
      violations: [],
      hasBaseline: false,
      hasUnplanned: false,
      isIdle: false,
    };
  }

  /** Notes that the experiment sends no further request. */
  beginIdling(): void {
    if (this.watch !== null) this.watch.isIdle = true;
  }

  /** Ends the experiment, if there is one. */
  end(): void {
    this.count();
    this.watch = null;
  }

  /** Records a request of the experiment. Returns the function that records its response. */
  sent(actor: Actor, request: StepRequest): (response: WholeResponse) => void {
    const { watch } = this;
    if (watch === null) return () => {};
    const id = watch.actors.push(actor);
    const planned = plannedFormOf(request, this.base.requests ?? {});
    watch.hasUnplanned ||= planned === undefined && request.isWebhook !== true;
    if (planned === undefined) return () => {};
    const { view, pending } = watch;
    pending.push(() => watch.awaitingRequest.clear());
    const node = stateViewOf(view).nodes.indexOf(planned.node);
    pending.push((monitor) => monitor.onRequest?.(node, id, planned.body, PLAN, view.now));
    return (response) =>
      void pending.push((monitor) =>
        monitor.onRespond?.(node, id, plannedResponse(request, planned, response), PLAN),
      );
  }

  /** Adds the experiment in progress to the tally. */
  private count(): void {
    const { watch, tally } = this;
    for (const [family, checker] of watch?.checkers ?? [])
      if (watch?.awaitingRequest.has(family) === true) tally?.mark(family, 'needs-runs');
      else tally?.add(family, checker);
  }

  private notify(event: (monitor: Monitor<ProcessTypes>) => void): void {
    const { watch } = this;
    if (watch === null) return;
    if (!watch.hasBaseline) this.checkBaseline(watch);
    for (const each of [...watch.pending.splice(0), event]) this.check(watch, each);
  }

  private checkBaseline(watch: Watch): void {
    for (const family of watch.families) {
      watch.checkers.set(family, this.checkerOf(family, watch));
      if (this.tally?.isChecked(family) === false && reads(family, 'responses', watch.view))
        watch.awaitingRequest.add(family);
    }
    this.check(watch, (monitor, family) => {
      if (isInvariant(family)) monitor.onStep?.(0, undefined, watch.view.state(0), null);
      else for (const [node, note] of this.results.values()) monitor.onNote?.(node, note);
    });
    watch.hasBaseline = true;
  }

  private check(watch: Watch, event: (monitor: Monitor<ProcessTypes>, family: Family) => void): void {
    for (const [family, checker] of [...watch.checkers]) {
      try {
        for (const monitor of checker.monitors) event(monitor, family);
      } catch (error) {
        this.record(watch, family, { seen: `it throws: ${thrownText(error)}`, hasThrown: true });
        continue;
      }
      const { violation } = checker;
      if (violation === null) continue;
      const { property, expected, seen } = violation;
      if (family.name !== ASSERTIONS_HOLD) this.record(watch, family, { property, seen });
      else {
        this.record(watch, family, { property: propertyIdOf(expected), sentence: expected, seen });
        // The family also covers all other assertions.
        watch.checkers.set(family, this.checkerOf(family, watch));
      }
    }
  }

  private record(
    watch: Watch,
    family: Family,
    found: Partial<DeclaredViolation> & { readonly seen: string; readonly hasThrown?: true },
  ): void {
    const { property = family.name, seen, hasThrown } = found;
    const { sentence = family.properties.find(({ id }) => id === property)?.sentence ?? property } = found;
    const { view, actors, violations, hasBaseline, isFromStart } = watch;
    watch.checkers.delete(family);
    const needsResponses = reads(family, 'responses', view);
    // Such an invariant is about other requests than those of this experiment.
    const isAboutOthers = needsResponses && (watch.hasUnplanned || !hasBaseline);
    this.tally?.mark(family, isAboutOthers ? 'needs-runs' : 'checked');
    if (isAboutOthers) return;
    const lacksRequests = watch.isIdle && reads(family, 'now', view);
    const lacksPast = !isFromStart && (needsResponses || hasMemory(family, this.ofDatabases));
    const mayAssumeNoFault = needsResponses && actors.some(({ fault }) => fault !== null);
    const doubt: ViolationDoubt | null =
      hasThrown === true
        ? 'error'
        : !hasBaseline
          ? 'before'
          : lacksPast || lacksRequests || mayAssumeNoFault
            ? 'history'
            : null;
    if (violations.some((each) => each.property === property)) return;
    const violation = { property, sentence, seen, after: actors.at(-1)?.name ?? 'A', doubt };
    violations.push(violation);
    this.onViolation(violation);
  }

  private checkerOf(family: Family, { view }: Watch): PropertyChecker<ProcessTypes> {
    const { accept, system } = this.spec;
    return new PropertyChecker([family], undefined, view, [], { accept, instances: system.instances });
  }
}
