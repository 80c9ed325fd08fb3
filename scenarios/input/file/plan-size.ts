import { MINUTE, SECOND, formatDuration } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { DEFAULTS } from './defaults.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { Scenario } from './scenario.ts';

/**
 * The maximum number of faults in a plan. The plan is generated before the run and kept in memory, so a typo
 * in a scenario must not exhaust that memory.
 */
const MAX_FAULTS = 100_000;
const MAX_OPERATIONS = 500_000;
const MAX_IDLE_PERIODS = 100_000;

/** The average number of operations in one of a client's bursts, which have two to six. */
const OPERATIONS_IN_BURST = 4;
/** The extremes that a swarm can draw: its shortest mean pause between faults, and its heaviest workload. */
const SWARM = { pause: 450_000, rate: 25, bursts: 0.4, idle: [2 * SECOND, 30 * SECOND] } as const;

/** The shortest mean pause between the faults and requests of trials, which may continue to the end of the run. */
const TRIAL_PAUSE = 300_000;

/** The maximum duration to which episodes lengthen a run, whatever the warning threshold is. */
export const MAX_DURATION: Micros = 15 * MINUTE;

/** A plan that would be too large: the responsible setting, the estimated size, and the limit. */
interface PlanSizeExcess {
  readonly path:
    | readonly ['chaos', 'every' | 'trialsFor']
    | readonly ['workload', 'rate' | 'idle']
    | readonly ['faults', number];
  /** The estimate, such as `about 300000 faults in 5m`. */
  readonly found: string;
  readonly expected: string;
}

/**
 * Checks the estimated size of a scenario's plan for a chaos phase of the given duration. Returns the excess,
 * or null if there is none.
 */
export function checkPlanSize(scenario: Scenario, duration: Micros): PlanSizeExcess | null {
  const { chaos } = scenario;
  const pause = chaos === undefined ? Infinity : faultPause(scenario);
  if (duration / pause > MAX_FAULTS) {
    const minPause = formatDuration(Math.ceil(duration / MAX_FAULTS));
    return excess(['chaos', 'every'], 'faults', duration / pause, duration, MAX_FAULTS, {
      hint: `at least ${minPause} between two on average`,
      longest: pause * MAX_FAULTS,
    });
  }
  for (const [index, action] of scenario.faults?.entries() ?? []) {
    if (!('fault' in action) || action.fault.kind !== 'flap') continue;
    const cycle = action.fault.up + action.fault.down;
    const cuts = Math.min(action.fault.for ?? Infinity, duration - action.at) / cycle;
    if (cuts <= MAX_FAULTS) continue;
    const longest = action.at + cycle * MAX_FAULTS;
    return excess(['faults', index], 'cuts', cuts, duration, MAX_FAULTS, { hint: 'a longer cycle', longest });
  }
  if (chaos?.trialsFor !== undefined && duration / TRIAL_PAUSE > MAX_OPERATIONS) {
    return excess(
      ['chaos', 'trialsFor'],
      'faults and requests',
      duration / TRIAL_PAUSE,
      duration,
      MAX_OPERATIONS,
      {
        hint: 'no trials',
        longest: TRIAL_PAUSE * MAX_OPERATIONS,
      },
    );
  }
  const rate = operationRate(scenario);
  if ((rate * duration) / SECOND > MAX_OPERATIONS) {
    return excess(['workload', 'rate'], 'operations', (rate * duration) / SECOND, duration, MAX_OPERATIONS, {
      hint: 'a lower rate',
      longest: (MAX_OPERATIONS / rate) * SECOND,
    });
  }
  const idle = idlePause(scenario);
  if (duration / idle > MAX_IDLE_PERIODS) {
    return excess(['workload', 'idle'], 'idle periods', duration / idle, duration, MAX_IDLE_PERIODS, {
      hint: 'longer ones',
      longest: idle * MAX_IDLE_PERIODS,
    });
  }
  return null;
}

/** Returns an upper bound of the time to which `trialsFor` and `randomFor` extend a run, or 0 if it has neither. */
export function longestPeriods({ chaos = {} }: Scenario): Micros {
  const { episodes, features, trialsFor, randomFor } = chaos;
  if (trialsFor === undefined && randomFor === undefined) return 0;
  const opening = episodes === undefined && features === undefined ? 0 : MAX_DURATION;
  return opening + (trialsFor?.[1] ?? 0) + (randomFor?.[1] ?? 0);
}

function faultPause({ chaos }: Scenario): number {
  return chaos?.every === undefined
    ? chaos?.swarm === true
      ? SWARM.pause
      : mean(DEFAULTS.every)
    : mean(chaos.every);
}

/** Returns the maximum rate in operations per second. */
function operationRate({ workload, chaos }: Scenario): number {
  if (workload?.clients?.[1] === 0) return 0;
  const swarm = chaos?.swarm === true;
  const rate = workload?.rate?.[1] ?? (swarm ? SWARM.rate : DEFAULTS.rate);
  const bursts = workload?.bursts ?? (swarm ? SWARM.bursts : 0);
  return rate * (1 + (OPERATIONS_IN_BURST - 1) * bursts);
}

/**
 * Returns the mean time from one idle period to the next: the period itself, and a pause of 0.5 to 4 times
 * its maximum length.
 */
function idlePause({ workload, chaos }: Scenario): number {
  const idle = workload?.idle ?? (chaos?.swarm === true ? SWARM.idle : null);
  return idle === null || idle[1] === 0 ? Infinity : mean(idle) + 2.25 * idle[1];
}

function mean([min, max]: Range): number {
  return (min + max) / 2;
}

function excess(
  path: PlanSizeExcess['path'],
  what: string,
  count: number,
  duration: Micros,
  max: number,
  { hint, longest }: { readonly hint: string; readonly longest: number },
): PlanSizeExcess {
  const whole = Math.max(1, Math.floor(longest / MINUTE)) * MINUTE;
  return {
    path,
    found: `about ${Math.round(count)} ${what} in ${formatDuration(duration)}`,
    expected: `at most ${max} in a run: ${hint}, or a run of at most ${formatDuration(whole)}`,
  };
}
