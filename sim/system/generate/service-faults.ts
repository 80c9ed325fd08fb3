import type { Calibration } from '../../input/calibration.ts';
import type { SystemInput } from '../../input/system-input.ts';
import type { TimedRequest } from '../../plan/fault-plan.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { SettlingProcess } from '../../world/spec/settling-process.ts';
import type { FaultOption } from '../../input/drawn-faults.ts';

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
}

/** A process that supplies a {@link ServiceFaultGenerator}. */
export interface WithServiceFaults {
  readonly serviceFaults: ServiceFaultGenerator;
}

const NO_FAULTS: ServiceFaultGenerator = {
  withConnectionFaults: (input) => input,
  withStartupFaults: (input) => input,
};

/** Returns the fault generator of the first program that has one, or a generator that adds nothing. */
export function serviceFaultsOf(
  programs: readonly (SettlingProcess<ProcessTypes> & Partial<WithServiceFaults>)[],
): ServiceFaultGenerator {
  return programs.find(({ serviceFaults }) => serviceFaults !== undefined)?.serviceFaults ?? NO_FAULTS;
}
