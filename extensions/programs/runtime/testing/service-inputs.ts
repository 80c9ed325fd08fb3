import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { ServiceChoices, SystemInput, TimedFault } from '../../../../sim/index.ts';

/** A step of a deployment, which no generator may remove. */
export const UPGRADE: TimedFault = { at: 1, fault: { kind: 'restart', node: 'app', version: 'next' } };

/** A general fault at some time. */
export const isolationAt = (at: number): TimedFault => ({ at, fault: { kind: 'isolate', node: 'app' } });

/** The ways in which a service differs from an app with a database that is ready after 2 s. */
export interface ServiceChanges
  extends Partial<Omit<ServiceChoices, 'calibration'>>, Partial<SystemInput['plan']> {
  readonly calibration?: Partial<ServiceChoices['calibration']>;
  readonly chaos?: number;
  readonly seeds?: number;
  /** A prefix that turns the seeds into texts. */
  readonly prefix?: string;
}

/** Returns what a generator makes of the inputs of a service, for the seeds from 1 on. */
export function generatedInputs(
  generate: (input: SystemInput, choices: ServiceChoices) => SystemInput,
  {
    calibration = {},
    chaos = 12 * SECOND,
    seeds = 60,
    prefix,
    faults = [],
    requests = [],
    ...changes
  }: ServiceChanges = {},
): readonly SystemInput[] {
  const phases = new Map([['db', ['commit', 'statement', 'transaction']]]);
  const choices = {
    servers: ['db', 'app'],
    databases: ['db'],
    connecting: ['app'],
    outageTargets: ['db', 'app'],
    repeatable: [],
    general: ['crash', 'pause'],
    kinds: ['reset', 'terminate', 'kill', 'startup', 'blackhole'],
    calibration: calibration && {
      start: 2 * SECOND,
      starts: true,
      serviceTime: MILLISECOND,
      phases,
      ...calibration,
    },
    ...changes,
  };
  return Array.from({ length: seeds }, (_, at) => {
    const seed = prefix === undefined ? at + 1 : `${prefix}${at}`;
    const input = { seed, profile: {}, plan: { faults, requests }, span: { chaos } };
    return generate(input as SystemInput, choices as ServiceChoices);
  });
}

/** Returns the faults of those generated inputs that have any. */
export function generatedFaults(
  ...args: Parameters<typeof generatedInputs>
): readonly (readonly TimedFault[])[] {
  return generatedInputs(...args)
    .map(({ plan }) => plan.faults)
    .filter(({ length }) => length > 0);
}

/** Returns the least and the greatest time or duration of some faults, in milliseconds. */
export function rangeOf(faults: readonly TimedFault[], field: 'at' | 'for'): readonly [number, number] {
  const values = faults.flatMap(({ at, fault }) => ({ at, for: undefined, ...fault })[field] ?? []);
  return [Math.min(...values) / MILLISECOND, Math.max(...values) / MILLISECOND];
}
