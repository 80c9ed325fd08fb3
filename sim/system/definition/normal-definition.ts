import { durationOf, microsOf } from '../../primitives/clock/duration.ts';
import { MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Consensus, ParsedConsensus } from '../../consensus/declaration.ts';
import type { StatedFaults } from '../../runs/input/drawn-faults.ts';
import { parseSettings } from '../../runs/input/settings.ts';
import type { DeclaredSettings, Settings } from '../../runs/input/settings.ts';
import { readNetwork } from '../../runs/input/stated-network.ts';
import { DEFAULT_DISK_MODEL } from '../../primitives/process/disk-model.ts';
import { objectivesOf, readObjectives } from '../../checks/service/objectives.ts';
import type { Objectives } from '../../checks/service/objectives.ts';
import type { FaultLimits } from '../../world/spec/fault-limits.ts';
import type { NetworkProfile } from '../../world/spec/system.ts';
import { bareDurationsIn } from './bare-durations.ts';
import type { BareDuration } from './bare-durations.ts';
import { checkOptions } from './check-definition.ts';
import type { SystemParts, SystemTemplate } from './system-definition.ts';

/** The default of the option `duration`. */
export const DEFAULT_DURATION = MINUTE;

/** The shortest recovery of a system with `recovery: 'auto'`. */
export const DEFAULT_RECOVERY = 10 * SECOND;

/** The network of a system with `faults: 'none'`, unless it states another. */
const RELIABLE_NETWORK = { loss: 0, duplicate: 0, order: 'fifo' } as const;

/** The options that are functions or paths, and do nothing by default. */
type Optional =
  | 'isRecovering'
  | 'generate'
  | 'simplify'
  | 'isServed'
  | 'findings'
  | 'scenarios'
  | 'knownBugs';

/** The options whose values are parsed. */
interface Parsed {
  readonly consensus: ParsedConsensus | undefined;
  readonly faults: StatedFaults;
  readonly network: Partial<NetworkProfile>;
  /** Undefined if there is no limit. */
  readonly atMost: FaultLimits | undefined;
  readonly duration: Micros;
  readonly recovery: Micros | 'auto';
  /** Undefined if there are none. */
  readonly settings: Settings | undefined;
  /** Undefined if there are none. */
  readonly objectives: Objectives | undefined;
}

/**
 * A definition in which each option has a value, and each value has one spelling. Only {@link normalize} sees what the
 * user has written, so nothing else can depend on whether a default was stated.
 */
export type NormalDefinition = Required<Omit<SystemTemplate, keyof Parsed | Optional | 'responses'>> &
  Pick<SystemTemplate, 'responses'> & {
    readonly [K in Optional]: SystemTemplate[K] | undefined;
  } & Parsed & {
    /** Whether `faults` is `'none'`. */
    readonly isFaultless: boolean;
    /** The durations that are written as numbers, and whose unit their author may have mistaken. */
    readonly bareDurations: readonly BareDuration[];
  };

/**
 * Fills in the defaults of a definition, and parses its values.
 *
 * @throws {TypeError} if an option is invalid
 */
export function normalize(stated: SystemParts<DeclaredSettings>): NormalDefinition {
  checkOptions(stated);
  const parts = stated as SystemParts;
  const { faults = {}, recovery = 'auto', atMost = {}, consensus } = parts;
  const objectives = readObjectives(parts.objectives ?? {});
  if (typeof objectives === 'string') throw new TypeError(`defineSystem: ${objectives}`);
  return {
    nodes: parts.nodes,
    properties: parts.properties ?? [],
    defaultProperties: parts.defaultProperties ?? 'auto',
    accept: parts.accept ?? [],
    untested: parts.untested ?? [],
    consensus: consensus && parseConsensus(consensus),
    headlines: parts.headlines ?? [],
    requests: parts.requests ?? {},
    deployment: parts.deployment ?? [],
    faults: faults === 'none' ? [] : (faults ?? {}),
    isFaultless: faults === 'none',
    network: { ...(faults === 'none' && RELIABLE_NETWORK), ...readNetwork(parts.network) },
    diskModel: parts.diskModel ?? DEFAULT_DISK_MODEL,
    atMost: unlessEmpty(atMost),
    isRecovering: parts.isRecovering,
    explore: parts.explore ?? {},
    duration: microsOf('defineSystem: duration', parts.duration ?? DEFAULT_DURATION),
    recovery: recovery === 'auto' ? recovery : microsOf('defineSystem: recovery', recovery),
    generate: parts.generate?.bind(parts),
    simplify: parts.simplify?.bind(parts),
    messageKinds: parts.messageKinds ?? [],
    words: parts.words ?? {},
    settings: unlessEmpty(parseSettings(stated.settings ?? {})),
    isServed: parts.isServed,
    responses: parts.responses ?? 'expected',
    objectives: objectivesOf(objectives),
    findings: parts.findings?.bind(parts),
    scenarios: parts.scenarios,
    knownBugs: parts.knownBugs,
    bareDurations: bareDurationsIn(parts),
  };
}

function parseConsensus(consensus: Consensus): ParsedConsensus {
  const electionTimeout = durationOf(consensus.electionTimeout);
  return electionTimeout === null ? (consensus as ParsedConsensus) : { ...consensus, electionTimeout };
}

function unlessEmpty<R extends object>(record: R): R | undefined {
  return Object.keys(record).length === 0 ? undefined : record;
}
