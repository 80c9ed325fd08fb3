import type { Micros } from '../../primitives/clock/micros.ts';
import type { Calibration, ProgramProfile } from '../../runs/input/calibration.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { FaultPlan, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { PropertyFamily } from '../../checks/property/property.ts';
import type { System } from '../../world/spec/system.ts';
import type { StateDefinition } from '../../world/spec/state-definition.ts';
import type { SettlingProcess } from '../../world/spec/settling-process.ts';

/** The nodes, kinds of fault and requests from which a service's faults are drawn. */
export interface ServiceChoices {
  /** The nodes that serve others, databases included. */
  readonly servers: readonly string[];
  readonly databases: readonly string[];
  /** The system's general kinds of fault, and those for services. */
  readonly general: readonly FaultOption[];
  readonly kinds: readonly FaultOption[];
  /** The service's calibration, or null if the system is not a service. */
  readonly calibration: Calibration | null;
  /** The nodes whose programs open TCP connections to other machines. */
  readonly connecting: readonly string[];
  /** The nodes that a power outage may hit: those that write files, or none if the system has no outages. */
  readonly outageTargets?: readonly string[];
  /** The groups of nodes that run the same program and may restart together. Default: none. */
  readonly instances?: readonly (readonly string[])[];
  /** The nodes that may pause between two clock reads, as in {@link ProgramProfile.clockRereads}. Default: none. */
  readonly clockRereads?: ProgramProfile['clockRereads'];
  /** The delays of the programs' timers that may be timeouts. Default: none. */
  readonly delays?: readonly Micros[];
  /** Whether the faults may end with pauses under bursts of requests. Default: false. */
  readonly hasOverload?: boolean;
  /** Whether the faults may end with a long outage. Default: false. */
  readonly hasLongOutages?: boolean;
  /** The servers that get long outages beside the databases, because programs depend on them. Default: none. */
  readonly dependencies?: readonly string[];
  /** Whether such an outage may stop its server. Default: whether `kinds` has `kill`. */
  readonly mayKill?: boolean;
  /** Whether it may lengthen the fault phase, to give it its full length. Default: false. */
  readonly mayLengthen?: boolean;
  /**
   * Present if a run may have few requests. It has the keys of the properties' workloads, and
   * {@link ProgramProfile.promptKinds}.
   */
  readonly sparseTraffic?: { readonly workloads: readonly string[]; readonly promptKinds: readonly string[] };
  /** The kinds of fault that trials of background work may inject. Default: none. */
  readonly trialKinds?: readonly FaultOption[];
  /** All groups of nodes that run the same program. Default: none. */
  readonly replicas?: readonly (readonly string[])[];
  /** The requests of the system's own workload, which can be repeated. */
  readonly repeatable: readonly Omit<TimedRequest, 'at'>[];
}

/**
 * A generator of the faults that require knowledge of programs and their servers. The programs supply it,
 * because the simulator has no such knowledge.
 */
export interface ServiceFaultGenerator {
  /** Adds faults of single connections. It is called before the plan is delayed until the service is ready. */
  withConnectionFaults(input: SystemInput, choices: ServiceChoices): SystemInput;
  /** Adds faults before the service is ready. It is called only for a calibrated service. */
  withStartupFaults(input: SystemInput, choices: ServiceChoices): SystemInput;
  /** Widens the windows of races in some runs, and aims faults at narrow ones. */
  withWindows?(input: SystemInput, choices: ServiceChoices): SystemInput;
  /** Replaces the faults of some runs with a silent connection. */
  withBlackhole(input: SystemInput, choices: ServiceChoices): SystemInput;
  /** Puts trials of background work before the faults of some runs. It is called last. */
  withTrials?(input: SystemInput, choices: ServiceChoices): SystemInput;
  /** Returns the state of this name for which a plan can wait, if programs have it. */
  stateOf?(name: string): StateDefinition<ProcessTypes> | undefined;
  /** The monitors that record what programs have done and lacked. Default: none. */
  readonly workFamilies?: readonly PropertyFamily<ProcessTypes>[];
  /** Returns the monitors that follow silent connections. `isNamed` is true if the system asks for that fault. */
  blackholeFamilies(isNamed: boolean): readonly PropertyFamily<ProcessTypes>[];
}

/** A process that supplies a {@link ServiceFaultGenerator}. */
export interface WithServiceFaults {
  readonly serviceFaults: ServiceFaultGenerator;
}

const NO_FAULTS: ServiceFaultGenerator = {
  withConnectionFaults: (input) => input,
  withStartupFaults: (input) => input,
  withBlackhole: (input) => input,
  blackholeFamilies: () => [],
};

/** Returns the system with the states of programs for which a plan waits. */
export function withStatesOf(
  generator: ServiceFaultGenerator,
  system: System<ProcessTypes>,
  plan: FaultPlan,
): System<ProcessTypes> {
  const states = [...plan.faults, ...plan.requests].flatMap(({ after }) => {
    const state = after && generator.stateOf?.(after.state);
    return after === undefined || state === undefined ? [] : [[after.state, state] as const];
  });
  return states.length === 0 ? system : { ...system, states: new Map([...(system.states ?? []), ...states]) };
}

/** Returns the fault generator of the first program that has one, or a generator that adds nothing. */
export function serviceFaultsOf(
  programs: readonly (SettlingProcess<ProcessTypes> & Partial<WithServiceFaults>)[],
): ServiceFaultGenerator {
  return programs.find(({ serviceFaults }) => serviceFaults !== undefined)?.serviceFaults ?? NO_FAULTS;
}
