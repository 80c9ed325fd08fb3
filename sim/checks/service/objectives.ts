import { durationOf } from '../../primitives/clock/duration.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { PropertyInfo } from '../property/property.ts';
import {
  LIMITED_STATISTICS,
  MEASURE_OBJECTIVE_PREFIX,
  byMeasure,
  isTime,
  measureObjectiveId,
  measureObjectiveProperties,
} from './measure-objectives.ts';
import type { LimitedStatistic, MeasureObjectives } from './measure-objectives.ts';
import type { MeasureLimits } from '../property/measure.ts';
import { isRecord } from '../../primitives/values/is-record.ts';

/** Service-level objectives. An omitted one is not checked. */
export interface Objectives {
  /** The minimum fraction of requests that are served, from 0 to 1. */
  readonly served?: number;
  /** The maximum time in which no client is served while one is waiting, in microseconds. */
  readonly outage?: Micros;
  /** The maximum time from the end of a fault to the next served request, in microseconds. */
  readonly recovery?: Micros;
  /** The maximum median latency, in microseconds. */
  readonly p50?: Micros;
  /** The maximum 95th percentile of latency, in microseconds. */
  readonly p95?: Micros;
  /** The maximum 99th percentile of latency, in microseconds. */
  readonly p99?: Micros;
  /** Limits on measures, by the name of the measure. */
  readonly measures?: MeasureObjectives;
}

/** The key of an objective about the service that clients get. */
export type ServiceObjective = Exclude<keyof Objectives, 'measures'>;

/**
 * {@link Objectives} as a system states them: percentages such as `'99.5 %'`, durations such as `'10s'`, or numbers.
 *
 * ```ts
 * const objectives: StatedObjectives = { served: '99 %', outage: '10s', measures: { lockWaitMs: { p99: '2s' } } };
 * ```
 */
export type StatedObjectives = { readonly [K in ServiceObjective]?: number | string } & {
  readonly measures?: Readonly<Record<string, { readonly [S in LimitedStatistic]?: number | string }>>;
};

/**
 * The descriptions of the objectives' properties. Campaigns print them and users write their keys, so they
 * are stable.
 */
const SENTENCES: Readonly<Record<ServiceObjective, string>> = {
  served: 'The share of requests that succeed is at least `served`.',
  outage: 'While clients send requests, no outage lasts longer than `outage`.',
  recovery: 'After each fault has ended, a request is served within `recovery`.',
  p50: 'The median request latency is at most `p50`.',
  p95: 'The 95th percentile of request latency is at most `p95`.',
  p99: 'The 99th percentile of request latency is at most `p99`.',
};

const KEYS = [
  'served',
  'outage',
  'recovery',
  'p50',
  'p95',
  'p99',
] as const satisfies readonly ServiceObjective[];

/** Returns the id of the property that checks an objective. */
export function objectiveId(key: ServiceObjective): string {
  return `objective-${key}`;
}

/** Whether a property checks an objective. A user's own property may have an id that only looks like one. */
export function isObjective({ id, objective }: Pick<PropertyInfo, 'id' | 'objective'>): boolean {
  return objective !== undefined || KEYS.some((key) => objectiveId(key) === id);
}

/** Whether an id has the form of an objective's. Prefer {@link isObjective}. */
export function isObjectiveId(id: string): boolean {
  return id.startsWith(MEASURE_OBJECTIVE_PREFIX) || KEYS.some((key) => objectiveId(key) === id);
}

/**
 * Returns the properties for the stated objectives, or for all objectives about the clients' service if the argument is
 * omitted.
 */
export function objectiveProperties(
  stated?: { readonly [K in ServiceObjective]?: unknown } & Pick<Objectives, 'measures'>,
): readonly PropertyInfo[] {
  return [
    ...KEYS.filter((key) => stated === undefined || stated[key] !== undefined).map((key): PropertyInfo => {
      return { id: objectiveId(key), sentence: SENTENCES[key], requirements: [], kind: 'always' };
    }),
    ...measureObjectiveProperties(stated?.measures ?? {}),
  ];
}

/**
 * Returns the objectives of a run, or undefined if it has none. The scenario's objectives override the
 * system's. `ids` restricts them to the selected properties.
 */
export function objectivesOf(
  ofSystem: Objectives = {},
  stated: Objectives = {},
  ids: 'all' | readonly string[] = 'all',
): Objectives | undefined {
  const both = { ...ofSystem, ...stated };
  const isChecked = (id: string): boolean => ids === 'all' || ids.includes(id);
  const checked = KEYS.filter((key) => both[key] !== undefined && isChecked(objectiveId(key)));
  const measures = byMeasure({ ...ofSystem.measures, ...stated.measures })
    .filter(([name]) => isChecked(measureObjectiveId(name)))
    .map(([name, limits]) => [name, { ...ofSystem.measures?.[name], ...limits }] as const);
  if (checked.length + measures.length === 0) return undefined;
  return {
    ...Object.fromEntries(checked.map((key) => [key, both[key]])),
    ...(measures.length > 0 && { measures: Object.fromEntries(measures) }),
  };
}

/** A description of the valid forms of a share, for error messages. */
export const SHARE_EXPECTED = 'a share such as 99%, 99.5 % or 0.995';

/**
 * A regular expression for the texts that {@link parseShare} accepts. It also matches percentages above 100
 * %.
 */
export const SHARE_PATTERN = '(\\d{1,3}([.,]\\d{1,6})?\\s?%|0?[.,]\\d{1,8}|[01]([.,]0{1,8})?)';

const SHARE = new RegExp(`^${SHARE_PATTERN}$`);

/**
 * Parses a share such as `99%`, `99,5 %` or `0.995` into a fraction from 0 to 1. Returns null if the text is
 * invalid.
 */
export function parseShare(text: string): number | null {
  if (!SHARE.test(text)) return null;
  const number = text.replace(',', '.').replace(/\s?%$/, '');
  // Parse `99.5e-2` instead of dividing 99.5 by 100, which may not give the nearest double.
  const share = Number(number === text.replace(',', '.') ? number : `${number}e-2`);
  return share <= 1 ? share : null;
}

/**
 * Parses a system's `objectives` option, which may come from untyped JavaScript. Returns the objectives, or
 * an error message.
 */
export function readObjectives(stated: unknown): Objectives | string {
  if (typeof stated !== 'object' || stated === null)
    return "objectives must be an object such as { served: '99 %', outage: '10s' }";
  const read: Partial<Record<ServiceObjective, number>> = {};
  const unknown = Object.keys(stated)
    .sort()
    .find((name) => name !== 'measures' && !KEYS.some((key) => key === name));
  if (unknown !== undefined)
    return `there is no objective '${unknown}'; available: ${KEYS.join(', ')}, measures`;
  for (const key of KEYS) {
    const value = (stated as Readonly<Record<string, unknown>>)[key];
    if (value === undefined) continue;
    const number = key === 'served' ? shareOf(value) : durationOf(value);
    if (number === null) {
      const expected = key === 'served' ? SHARE_EXPECTED : 'a duration such as 200ms, 10s or 1m30s';
      return `objectives.${key} is ${JSON.stringify(value) ?? typeof value}, and must be ${expected}`;
    }
    read[key] = number;
  }
  if (!('measures' in stated) || stated.measures === undefined) return read;
  const measures = readMeasureObjectives(stated.measures);
  return typeof measures === 'string' ? measures : { ...read, measures };
}

function readMeasureObjectives(stated: unknown): MeasureObjectives | string {
  if (!isRecord(stated)) return "objectives.measures must be an object such as { lockWaitMs: { max: '2s' } }";
  const read: [string, MeasureLimits][] = [];
  for (const [name, limits] of byMeasure(stated)) {
    const given = isRecord(limits) ? byMeasure(limits) : [];
    const numbers: Partial<Record<LimitedStatistic, number>> = {};
    const available = `objectives.measures.${name} must have some of the limits ${LIMITED_STATISTICS.join(', ')}`;
    if (given.length === 0) return available;
    for (const [key, value] of given) {
      const statistic = LIMITED_STATISTICS.find((each) => each === key);
      if (statistic === undefined) return `${available}, and has '${key}'`;
      const [number, expected] = limitOf(name, statistic, value);
      if (number === null)
        return `objectives.measures.${name}.${key} is ${JSON.stringify(value) ?? typeof value}, and must be ${expected}`;
      numbers[statistic] = number;
    }
    read.push([name, numbers]);
  }
  return Object.fromEntries(read);
}

/** Parses one limit of a measure. The number is null if the value is not what is expected. */
function limitOf(
  measure: string,
  statistic: LimitedStatistic,
  value: unknown,
): [number | null, expected: string] {
  if (statistic === 'share') return [shareOf(value), SHARE_EXPECTED];
  if (isTime(measure, statistic)) return [durationOf(value, 0), 'a duration such as 200ms, 10s or 1m30s'];
  return [typeof value === 'number' && Number.isFinite(value) ? value : null, 'a number'];
}

/** Parses a percentage, or a number from 0 to 1. Returns null for any other value. */
export function shareOf(value: unknown): number | null {
  if (typeof value === 'string') return parseShare(value.trim());
  return typeof value === 'number' && value >= 0 && value <= 1 ? value : null;
}
