import type { Micros } from '../../primitives/clock/micros.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Watch } from '../../checks/property/property.ts';
import { ClientWaits } from '../../checks/service/client-waits.ts';
import type { ClientTerms } from '../../checks/service/client-waits.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { System } from '../../world/spec/system.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { InjectionState, TrialOutcome } from './trial.ts';

/**
 * Records what an explanation needs from a run: how long clients waited, and the event number and node roles
 * just before each fault.
 */
export class TrialWatch {
  private waits: ClientWaits | null = null;
  private readonly injections = new Map<Micros, InjectionState>();
  private readonly bound = { fault: new Map<number, TimedFault>(), request: new Map<number, TimedRequest>() };
  private readonly input: SystemInput;
  private readonly terms: ClientTerms;
  private readonly system: System<ProcessTypes>;
  private readonly isWhole: boolean;

  /**
   * `isWhole` is true for a run that executes from its start without branching. Only such a run records the
   * event numbers at which experiments can later branch off it.
   */
  constructor(input: SystemInput, terms: ClientTerms, system: System<ProcessTypes>, isWhole: boolean) {
    this.input = input;
    this.terms = terms;
    this.system = system;
    this.isWhole = isWhole;
  }

  /** The watches to attach to the run's world. */
  get watches(): readonly Watch<ProcessTypes>[] {
    return [
      (view) => (this.waits = new ClientWaits(view, this.terms, this.input.plan.requests.length > 0)),
      ...(this.isWhole ? [this.recordInjections] : []),
    ];
  }

  /** Returns the recorded outcome. `end` is the time at which the run ended or was stopped. */
  outcome(end: Micros): TrialOutcome {
    // The world may be rewound, which would change the waits in place.
    const waits = (this.waits?.all ?? []).map((wait) => ({ ...wait }));
    return { waits, end, strikes: this.injections, bound: this.bound };
  }

  private readonly recordInjections: Watch<ProcessTypes> = (view, report) => {
    const { faults, requests } = this.input.plan;
    const operatorRequests = requests.filter(({ body }) => this.terms.asks(body) === null);
    const timed = [...faults, ...operatorRequests].filter(({ after }) => after === undefined);
    const record = (at: Micros): void => {
      if (!this.injections.has(at))
        this.injections.set(at, { after: view.events, roles: this.rolesIn(view) });
    };
    // Wake one microsecond early, before the fault or request has any effect.
    for (const at of new Set(timed.map((planned) => planned.at))) report.wakeAt(at - 1);
    return {
      onWake: () => record(view.now + 1),
      onWaitEnd: (position, bound) => {
        record(bound.at);
        if ('fault' in bound) this.bound.fault.set(position, bound);
        else this.bound.request.set(position, bound);
      },
    };
  };

  private rolesIn(view: WorldView<ProcessTypes>): InjectionState['roles'] {
    const { system } = this;
    const found = new Map<string, string>();
    for (const symbol of system.roles ?? [])
      for (const node of system.resolve(symbol, view)) found.set(system.nodes[node]?.name ?? '', symbol);
    return found;
  }
}
