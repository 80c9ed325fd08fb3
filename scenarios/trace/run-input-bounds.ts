const MILLION = 1_000_000;
/** A thousand hours in microseconds: as long as a scenario's longest run. */
const MAX_MICROS = 1000 * 3600 * MILLION;

/** Of a number: the least and the greatest that it may be. */
type Bound = readonly [path: string, min: number, max: number];

/**
 * The numbers that an input must have, with the least and the greatest that each may be: what a scenario's file may ask
 * for, and what is drawn where it leaves something out. A trace from elsewhere is held to them before anything is built.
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

/** The same of what controllers do above Raft, where there are controllers. */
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

/** Shares of messages that are lost, or come twice. */
const SHARES: readonly string[] = ['profile.network.loss', 'profile.network.duplicate'];

/** What is wrong with the first value of an input that is out of bounds or missing; null if none is. */
export function outOfBounds(generated: unknown): string | null {
  for (const bound of BOUNDS) {
    const wrong = outside(generated, bound);
    if (wrong !== null) return wrong;
  }
  for (const path of SHARES) {
    const value = at(generated, path);
    const isShare = typeof value === 'number' && value >= 0 && value <= 1;
    if (!isShare) return unlike(path, value, 'a number from 0 to 1');
  }
  return at(generated, 'controller') === undefined ? null : wrongWithControllers(generated);
}

function wrongWithControllers(generated: unknown): string | null {
  for (const [path, min, max] of CONTROLLER_BOUNDS) {
    const wrong = outside(generated, [`controller.${path}`, min, max]);
    if (wrong !== null) return wrong;
  }
  const after = at(generated, 'controller.eviction.after');
  const wrong = after === null ? null : outside(generated, ['controller.eviction.after', 1, MAX_MICROS]);
  if (wrong !== null) return wrong;
  const adjusts = at(generated, 'controller.heartbeat.dynamicAdjustment');
  if (typeof adjusts !== 'boolean') {
    return unlike('controller.heartbeat.dynamicAdjustment', adjusts, 'true or false');
  }
  const joinAs = at(generated, 'controller.joinAs');
  if (joinAs !== 'voter' && joinAs !== 'learner') {
    return unlike('controller.joinAs', joinAs, '"voter" or "learner"');
  }
  const version = at(generated, 'controller.version');
  return typeof version === 'string' ? null : unlike('controller.version', version, 'a string');
}

function outside(generated: unknown, [path, min, max]: Bound): string | null {
  const value = at(generated, path);
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max) return null;
  return unlike(path, value, `a whole number from ${min} to ${max}`);
}

function unlike(path: string, value: unknown, expected: string): string {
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
