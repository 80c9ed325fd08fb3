import type { FaultKey } from '../../faults/descriptor/fault-key.ts';
import { FAULT_KEYS, FAULT_KINDS } from '../../faults/fault-table.ts';
import type { FaultLimits } from '../../world/spec/fault-limits.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';

/**
 * An entry of a system's option `faults`: a kind of fault, or one of two ways to aim faults. `clientCrash` crashes a node of
 * the group `client`, which the default kinds never do. `startup` injects faults before a service is ready. `kill` sends
 * SIGKILL to a program's process, and is a plain crash for other nodes.
 */
export type FaultOption = FaultKey | 'clientCrash' | 'startup';

/**
 * A {@link FaultOption}, or a pattern of faults. `powerOutage` cuts the power of several machines with disks,
 * `restartAll` ends all instances of one program, and `pauseInCallback` pauses a Node program between two clock reads.
 * `longOutage` takes a dependency down for up to six minutes, and `overload` pauses a server under a burst of requests.
 * `backgroundTrials` aims faults at the gaps between the calls of timers and workers. `rounds` divides the members of a
 * system of state machines in a new way about once per timeout.
 */
export type StatedFault = FaultOption | Pattern;

/** A pattern of faults. */
export type Pattern =
  | 'powerOutage'
  | 'restartAll'
  | 'pauseInCallback'
  | 'longOutage'
  | 'overload'
  | 'backgroundTrials'
  | 'rounds';

/** Each pattern is a default, unless the system excludes it or one of the kinds that it is made of. */
const PARTS_OF_PATTERNS: Readonly<Record<Pattern, readonly FaultOption[]>> = {
  powerOutage: ['crash'],
  restartAll: ['crash', 'kill'],
  pauseInCallback: ['pause'],
  // Without kills, it isolates the dependency.
  longOutage: [],
  overload: ['pause'],
  // `trialKinds` leaves out the trials of excluded kinds.
  backgroundTrials: [],
  rounds: ['partition', 'cut'],
};

const PATTERNS = entriesAsWritten(PARTS_OF_PATTERNS).map(([name]) => name as Pattern);

function isPattern(kind: StatedFault): kind is Pattern {
  return Object.hasOwn(PARTS_OF_PATTERNS, kind);
}

/** Every {@link StatedFault}, the default kinds first. */
export const FAULT_OPTIONS: readonly StatedFault[] = [
  ...new Set([...FAULT_KINDS, ...FAULT_KEYS]),
  'clientCrash',
  'startup',
  ...PATTERNS,
];

/**
 * The kinds of fault that a service (a system with a database or an HTTP client) gets in addition to the
 * default kinds. A separate generator draws them.
 */
const SERVICE_FAULTS: readonly FaultOption[] = ['reset', 'terminate', 'dns', 'startup', 'abandon'];

/** The kinds of fault that all programs get in addition to the default kinds. That generator draws them, too. */
const PROGRAM_FAULTS: readonly FaultOption[] = ['blackhole'];

/** The kinds of fault that trials of background work inject, each with the more general kind that excludes it too. */
const TRIAL_FAULTS: readonly (readonly [kind: FaultOption, general: FaultOption])[] = [
  ['holdResponse', 'pause'],
  ['loseResponse', 'reset'],
  ['pause', 'pause'],
  ['kill', 'crash'],
];

/** The kinds that only those trials inject. */
const ONLY_IN_TRIALS: readonly FaultOption[] = ['holdResponse', 'loseResponse'];

/**
 * Changes to the default kinds of fault. Unlike a list, it includes the kinds that later releases add.
 *
 * ```ts
 * const noPauses: FaultSelection = { except: ['pause'] };
 * ```
 */
export interface FaultSelection {
  /** Default kinds to leave out. */
  readonly except?: readonly StatedFault[];
  /** Kinds to add. */
  readonly also?: readonly StatedFault[];
}

/** The kinds of fault of a system: a list, or changes to the default. */
export type StatedFaults = readonly StatedFault[] | FaultSelection;

/**
 * Returns the kinds of connection and startup fault that generated runs may contain. A service (a system with
 * a database or an HTTP client) gets all of them by default. Other programs get `blackhole` by default, and the rest only
 * if their `faults` option names them.
 */
export function serviceFaults(stated: StatedFaults = {}, isService: boolean): readonly FaultOption[] {
  const { except = [] } = isList(stated) ? {} : stated;
  const isDefault = (kind: FaultOption): boolean =>
    PROGRAM_FAULTS.includes(kind) || (isService && !(kind === 'kill' && except.includes('crash')));
  return [...SERVICE_FAULTS, ...PROGRAM_FAULTS, 'kill' as const].filter(
    (kind) => namesFault(stated, kind) || (!isList(stated) && !except.includes(kind) && isDefault(kind)),
  );
}

/** Returns the kinds of fault that a service's trials of background work may inject. */
export function trialKinds(stated: StatedFaults = {}): readonly FaultOption[] {
  const { except = [] } = isList(stated) ? {} : stated;
  const hasAll = hasPattern(stated, 'backgroundTrials');
  return TRIAL_FAULTS.filter(
    ([kind, general]) =>
      (ONLY_IN_TRIALS.includes(kind) && namesFault(stated, kind)) ||
      (hasAll && !except.includes(kind) && !except.includes(general)),
  ).map(([kind]) => kind);
}

/** Whether a system asks for a kind of fault by name, in its list or in `also`. */
export function namesFault(stated: StatedFaults = {}, kind: StatedFault): boolean {
  const { except = [], also = [] } = isList(stated) ? { also: stated } : stated;
  return also.includes(kind) && !except.includes(kind);
}

/** Whether generated runs may have a pattern of faults. */
export function hasPattern(stated: StatedFaults = {}, pattern: Pattern): boolean {
  const excludes = (kind: StatedFault): boolean => excludesFault(stated, kind);
  return namesFault(stated, pattern) || ![pattern, ...PARTS_OF_PATTERNS[pattern]].some(excludes);
}

/** Whether a system's option `faults` leaves a kind out, by its list or by `except`. */
export function excludesFault(stated: StatedFaults = {}, kind: StatedFault): boolean {
  return isList(stated) ? !stated.includes(kind) : stated.except?.includes(kind) === true;
}

/** Returns the general kinds of fault that seeds draw from, without those that are specific to services. */
export function drawnFaults(
  stated: StatedFaults = {},
  { clientsDown = 0 }: FaultLimits = {},
): readonly FaultOption[] {
  const { except = [], also = [] } = isList(stated) ? {} : stated;
  // Listing `upgrade` without `downgrade` disables rollbacks.
  const forward = except.includes('downgrade') ? (['upgrade'] as const) : [];
  const kinds = isList(stated)
    ? stated
    : [...new Set([...FAULT_KINDS, ...also, ...forward])].filter((kind) => !except.includes(kind));
  const addsClients = clientsDown > 0 && ![...kinds, ...except].includes('clientCrash');
  const general = kinds
    .filter((kind) => !isPattern(kind))
    .filter((kind) => ![...SERVICE_FAULTS, ...PROGRAM_FAULTS, ...ONLY_IN_TRIALS].includes(kind));
  return addsClients ? [...general, 'clientCrash'] : general;
}

/**
 * Whether generated crashes and disk faults never target client nodes. That is so by default, but not if the
 * system gives its `faults` as an explicit list.
 */
export function sparesClients(stated: StatedFaults = {}): boolean {
  return !isList(stated);
}

/** Whether a system lists its kinds of fault, and so gets none that a later release adds. */
export function isList(stated: StatedFaults | undefined): stated is readonly StatedFault[] {
  return Array.isArray(stated);
}
