import { ACCEPTANCE_STEPS } from '../file/scenario-keywords.ts';
import type { Setting } from '../settings/setting.ts';
import { SETTINGS } from '../settings/table.ts';

const MILLION = 1_000_000;
/** A thousand hours in microseconds, which is the longest run of a scenario. */
const MAX_MICROS = 1000 * 3600 * MILLION;

/** The path of a number, with its inclusive bounds. */
type Bound = readonly [path: string, min: number, max: number];

/**
 * The numeric fields that the run input in a trace must have, with bounds that cover everything a scenario
 * can state or generate. An untrusted trace is validated against them before anything is built.
 */
const BOUNDS: readonly Bound[] = [
  ['voters', 1, 101],
  ['spares', 0, 101],
  ['clients', 0, 50],
  ['options.heartbeatInterval', 1, MAX_MICROS],
  ['options.heartbeatTimeout', 1, MAX_MICROS],
  ['options.electionTimeout', 1, MAX_MICROS],
  ['options.leaderLeaseTimeout', 1, MAX_MICROS],
  ['options.clockDriftPpm', 0, 100_000],
  ['options.maxAppendEntries', 1, MILLION],
  ['options.maxInflight', 1, MILLION],
  ['options.snapshotThreshold', 1, MILLION],
  ['options.trailingLogs', 0, MILLION],
  ['options.maxPending', 1, MILLION],
  ['options.maxSessions', 1, MILLION],
  ['options.maxApplyBatch', 1, MILLION],
  ['options.applyDelay', 0, 10 * MAX_MICROS],
  ['span.chaos', 0, MAX_MICROS],
  ['span.recovery', 0, 100 * MAX_MICROS],
  ['clientSettings.attemptTimeout', 1, 100 * MAX_MICROS],
  ['clientSettings.backoff.0', 0, MAX_MICROS],
  ['clientSettings.backoff.1', 1, MAX_MICROS],
  ['clientSettings.patience', 1, 1000 * MAX_MICROS],
  ['clientSettings.maxQueue', 1, MILLION],
  ['profile.network.latency.0', 0, 10 * MAX_MICROS],
  ['profile.network.latency.1', 0, 10 * MAX_MICROS],
  ['profile.disk.latency.0', 0, 10 * MAX_MICROS],
  ['profile.disk.latency.1', 0, 10 * MAX_MICROS],
  ['profile.clocks.driftPpm', 0, 100_000],
];

/** The required numbers of the controllers' settings, with their bounds. */
const CONTROLLER_BOUNDS: readonly Bound[] = [
  ['bootstrapExpect', 0, 101],
  ['preferredLeaders', 0, 101],
  ['stateSyncInterval', 1, MAX_MICROS],
  ['heartbeat.interval', 1, MAX_MICROS],
  ['heartbeat.baseTimeout', 1, MAX_MICROS],
  ['leaderless.warnAfter', 1, MAX_MICROS],
  ['leaderless.criticalAfter', 1, 1000 * MAX_MICROS],
  ['leaderless.settledAfter', 0, MAX_MICROS],
  ['retry.min', 1, MAX_MICROS],
  ['retry.max', 1, MAX_MICROS],
  ['gossip.probeInterval', 1, MAX_MICROS],
  ['gossip.probeTimeout', 1, MAX_MICROS],
  ['gossip.indirectProbes', 0, 101],
  ['gossip.suspicionIntervals', 0, MILLION],
  ['gossip.forgetAfter', 1, MAX_MICROS],
  ['join.timeout', 1, MAX_MICROS],
  ['join.stepTimeout', 1, MAX_MICROS],
  ['join.bindTimeout', 1, MAX_MICROS],
  ['join.reservationTime', 1, MAX_MICROS],
  ['join.retryInterval', 1, MAX_MICROS],
  ['join.standingInterval', 1, MAX_MICROS],
  ['operate.timeout', 1, MAX_MICROS],
  ['operate.leaderTimeout', 1, MAX_MICROS],
  ['operate.retryInterval', 1, MAX_MICROS],
  ['preference.preferredLeaderDelay', 0, MAX_MICROS],
  ['eviction.minimumVoters', 0, 101],
];

/** The paths of the loss and duplication rates. */
const SHARES: readonly string[] = ['profile.network.loss', 'profile.network.duplicate'];

/**
 * Validates the input of a trace. Returns an error message for the first missing or out-of-bounds value, or
 * null.
 */
export function validateBounds(generated: unknown): string | null {
  for (const bound of BOUNDS) {
    const wrong = checkBound(generated, bound);
    if (wrong !== null) return wrong;
  }
  for (const path of SHARES) {
    const value = at(generated, path);
    const isShare = typeof value === 'number' && value >= 0 && value <= 1;
    if (!isShare) return mismatchMessage(path, value, 'a number from 0 to 1');
  }
  const wrong =
    validateDistances(generated) ??
    (at(generated, 'controller') === undefined ? null : validateControllerBounds(generated));
  return SETTINGS.reduce((first, setting) => first ?? checkSetting(generated, setting), wrong);
}

function validateDistances(generated: unknown): string | null {
  const [regions = {}, distances = []] = ['regions', 'distances'].map((key) =>
    at(generated, `profile.network.${key}`),
  );
  const areNames = (list: unknown): boolean =>
    Array.isArray(list) && list.every((name) => typeof name === 'string');
  if (typeof regions !== 'object' || regions === null || !Object.values(regions).every(areNames))
    return mismatchMessage('profile.network.regions', regions, 'a list of nodes for each region');
  if (
    !Array.isArray(distances) ||
    !distances.every((each) => areNames(at(each, 'between')) && Array.isArray(at(each, 'latency')))
  )
    return mismatchMessage('profile.network.distances', distances, 'a list of { between, latency }');
  return at(generated, 'workingLatency') === undefined
    ? null
    : checkBound(generated, ['workingLatency', 0, MAX_MICROS]);
}

/** Checks the type of a setting's value. A trace lacks the settings that are newer than it. */
function checkSetting(generated: unknown, { field, type, default: usual }: Setting): string | null {
  const value = at(generated, field);
  if (value === undefined || value === usual) return null;
  if (type.kind === 'boolean')
    return typeof value === 'boolean' ? null : mismatchMessage(field, value, 'true or false');
  if (type.kind !== 'word') return checkBound(generated, [field, Math.min(type.min, 1), 1000 * MAX_MICROS]);
  return type.words.some((word) => word === value)
    ? null
    : mismatchMessage(field, value, `one of ${type.words.join(', ')}`);
}

function validateControllerBounds(generated: unknown): string | null {
  for (const [path, min, max] of CONTROLLER_BOUNDS) {
    const wrong = checkBound(generated, [`controller.${path}`, min, max]);
    if (wrong !== null) return wrong;
  }
  const after = at(generated, 'controller.eviction.after');
  const wrong = after === null ? null : checkBound(generated, ['controller.eviction.after', 1, MAX_MICROS]);
  if (wrong !== null) return wrong;
  const adjusts = at(generated, 'controller.heartbeat.dynamicAdjustment');
  if (typeof adjusts !== 'boolean') {
    return mismatchMessage('controller.heartbeat.dynamicAdjustment', adjusts, 'true or false');
  }
  const joinAs = at(generated, 'controller.joinAs');
  if (joinAs !== 'voter' && joinAs !== 'learner') {
    return mismatchMessage('controller.joinAs', joinAs, '"voter" or "learner"');
  }
  const steps = at(generated, 'acceptance');
  const isStep = (step: unknown): boolean => ACCEPTANCE_STEPS.some((known) => known === step);
  if (steps !== undefined && !(Array.isArray(steps) && steps.every(isStep)))
    return mismatchMessage('acceptance', steps, `a list of ${ACCEPTANCE_STEPS.join(', ')}`);
  const version = at(generated, 'controller.version');
  return typeof version === 'string' ? null : mismatchMessage('controller.version', version, 'a string');
}

function checkBound(generated: unknown, [path, min, max]: Bound): string | null {
  const value = at(generated, path);
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max) return null;
  return mismatchMessage(path, value, `a whole number from ${min} to ${max}`);
}

function mismatchMessage(path: string, value: unknown, expected: string): string {
  const found = value === undefined ? 'nothing' : JSON.stringify(value).slice(0, 40);
  return `${path}: found ${found}, expected ${expected}`;
}

function at(value: unknown, path: string): unknown {
  let found = value;
  for (const step of path.split('.')) {
    if (typeof found !== 'object' || found === null) return undefined;
    found = Reflect.get(found, step);
  }
  return found;
}
