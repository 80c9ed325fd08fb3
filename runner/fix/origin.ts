import { isDeepStrictEqual } from 'node:util';
import { deflateSync, inflateSync } from 'node:zlib';
import { isMap, stringify } from 'yaml';
import { TRACE_SCHEMA, streams, traceLine } from '../../sim/index.ts';
import type {
  AnyForm,
  ChosenInput,
  DefinedSystem,
  SystemInput,
  TimedFault,
  TraceHeader,
  WorldCounts,
} from '../../sim/index.ts';
import { canBeAdded } from '../../sim/debugging/shrink/added-fault.ts';
import type { LengthRange } from '../../sim/debugging/shrink/fault-lengths.ts';
import { fromPortable, toPortable } from '../../sim/primitives/values/portable-json.ts';
import { parseYaml } from '../../sim/format/yaml/load-yaml.ts';
import { maskInput, maskJson, missingSecrets, unmaskJson } from '../../platform/secrets/secrets.ts';

/** A run, as the header of its trace describes it. */
export type RecordedRun = Pick<TraceHeader, 'scenario' | 'seed' | 'plan' | 'configuration'>;

/**
 * The run that a failure was shrunk from, and what else the check of a fix must know of that time. It has the plan itself,
 * because a seed gives another one with other code.
 */
export interface Origin {
  /** The original run. */
  readonly run: RecordedRun;
  /** The options with which the command runs other seeds of its scenario, if they are known. */
  readonly rerun?: readonly string[];
  /** A sample of the faults that its scenario generates or states. */
  readonly allowed: readonly TimedFault[];
  /** The lengths that those faults have. Default: those in `allowed`. */
  readonly lengths?: readonly LengthRange[];
  /** The shrunk run with other sizes of the cluster that its scenario generates. Default: none. */
  readonly larger?: readonly RecordedRun[];
  /** Whether its scenario leaves the whole run to the system's generator. Default: false. */
  readonly isGenerated?: boolean;
  /** The share of the original run's requests that got a response before it failed. */
  readonly responseShare: number;
  /** The number of faults that took effect in the shrunk run. */
  readonly injected: number;
}

/** The number of other seeds whose faults are sampled, and the max size of the sample. */
const SAMPLED_SEEDS = 10;
const MAX_ALLOWED = 40;

/** The number of other seeds that show the lengths of faults and the sizes of the cluster, whose extremes are rare. */
const SURVEYED_SEEDS = 50;

/** The max size of a decoded origin, in bytes. */
const MAX_BYTES = 1 << 26;

/** Returns the input of a failed run, and those of other seeds of its scenario. */
export function sampledInputs(failed: SystemInput, inputOf: (seed: number) => SystemInput): SystemInput[] {
  return [failed, ...Array.from({ length: SURVEYED_SEEDS }, (_, index) => inputOf(index + 1))];
}

/** Samples the faults of the first {@link sampledInputs}. */
export function allowedFaults(samples: readonly SystemInput[]): TimedFault[] {
  const all = samples
    .slice(0, 1 + SAMPLED_SEEDS)
    .flatMap(({ plan }) => plan.faults.filter(canBeAdded))
    .map((timed) => ({ ...timed, at: 0 }));
  const distinct = new Map(all.map((timed) => [traceLine(timed), timed]));
  return streams(0)
    .stream('allowed-faults')
    .shuffle([...distinct.values()])
    .slice(0, MAX_ALLOWED);
}

/** Whether a scenario's runs are those that the system generates without a file, so that more can be made later. */
export function isGeneratedBy(system: DefinedSystem, inputOf: (seed: number) => SystemInput): boolean {
  if (system.form !== undefined) return false;
  const partsOf = ({ plan, profile, span, settings }: SystemInput): unknown =>
    toPortable([plan.faults, plan.requests, profile, span, settings ?? {}]);
  return Array.from({ length: SAMPLED_SEEDS }, (_, index) => index + 1).every((seed) =>
    isDeepStrictEqual(partsOf(inputOf(seed)), partsOf(system.generate(seed))),
  );
}

/** The number of faults that have taken effect in a run. */
export function injectedIn({ faults }: WorldCounts): number {
  return Object.values(faults).reduce((sum, times) => sum + times, 0);
}

/** The share of a run's requests that have got a response. */
export function responseShareIn({ requests, responses }: WorldCounts): number {
  return responses / Math.max(1, requests);
}

/** Encodes an origin as one line: JSON, compressed with zlib and in Base64, because a plan can have thousands of requests. */
export function encodeOrigin(origin: Origin): string {
  return deflateSync(maskJson(JSON.stringify(toPortable(origin)), maskInput)).toString('base64');
}

/** An origin, with the input of its run. */
export interface DecodedOrigin extends ChosenInput<SystemInput> {
  readonly origin: Origin;
  /** The inputs of {@link Origin.larger} that the system still accepts. */
  readonly larger: readonly SystemInput[];
}

/** Decodes an origin from a user's file. Returns the reason if it describes no run of the system. */
export function decodeOrigin(text: string, form: Pick<AnyForm, 'inputIn'>): DecodedOrigin | string {
  try {
    const json = unmaskJson(
      inflateSync(Buffer.from(text, 'base64'), { maxOutputLength: MAX_BYTES }).toString(),
    );
    const missing = missingSecrets(json);
    if (missing !== null) return missing;
    const origin = fromPortable(JSON.parse(json) as ReturnType<typeof toPortable>) as Origin;
    const read = (run: RecordedRun): ChosenInput<SystemInput> | string =>
      form.inputIn({ ...run, schema: TRACE_SCHEMA, lockstep: '', codeDigest: '' });
    const chosen = read(origin.run);
    const larger = (origin.larger ?? [])
      .map(read)
      .flatMap((each) => (typeof each === 'string' ? [] : each.input));
    return typeof chosen === 'string' ? chosen : { ...chosen, origin, larger };
  } catch {
    return 'its record is damaged';
  }
}

/** Adds an origin to a shrunk scenario. The text stays if it would get too long, or if its format has no such key. */
export function withOrigin(text: string, origin: string, form: Pick<AnyForm, 'read'>): string {
  const record = parseYaml(text).get('shrunkWith');
  if (!isMap(record)) return text;
  const block = stringify({ shrunkWith: { ...(record.toJSON() as object), origin } }, { lineWidth: 0 });
  const longer = text.replace(SHRUNK_WITH_LINES, () => block.trimEnd());
  return 'value' in form.read('shrunk.yaml', longer) ? longer : text;
}

/** Matches the key `shrunkWith` of a scenario's text, with its value. */
export const SHRUNK_WITH_LINES = /^shrunkWith:.*(?:\n .*)*/m;

/** Returns the text of a shrunk scenario for a report, without the long line of its origin. */
export function withoutOrigin(text: string): string {
  return text.replace(SHRUNK_WITH_LINES, (lines) => lines.replace(/\n +origin: .*/, ''));
}
