import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros, Stream, Streams } from '../../../sim/index.ts';
import type { RaftOptions } from '../../../core/raft/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { statedOr, intIn, pickWeighted, pickRange } from './random-values.ts';
import type { Timing } from './raft-timing.ts';
import type { RaftSettings } from '../../input/configuration/configuration-schema.ts';
import { exactRange } from '../../input/configuration/defaults.ts';

/**
 * The minimum rate, in entries per second, at which randomly drawn Raft options must let a leader replicate
 * to one peer.
 */
const SLOWEST_PER_SECOND = 25;

/**
 * The minimum rate, in entries per second, at which randomly drawn Raft options must let a member apply
 * entries. It is well above the clients' rate, so that a node which replays its log catches up within the
 * recovery phase.
 */
const SLOWEST_APPLYING = 100;

/**
 * The message loss rate above which appends with a single entry are not drawn. A lost message is resent only
 * after a heartbeat timeout, so clients' retries would pile up faster than they are committed.
 */
const SOME_LOSS = 0.01;
const BATCH_DESPITE_LOSS = 8;

/** The names of the Raft options that have a number as their default, and for which a scenario can state a range. */
type Ranged = {
  [Key in keyof RaftOptions & keyof RaftSettings]: RaftOptions[Key] extends number ? Key : never;
}[keyof RaftOptions & keyof RaftSettings];

/** Draws the Raft options that a swarm varies. `loss` is the share of messages that the network loses without a fault. */
export function generateRaftOptions(
  scenario: Scenario,
  streams: Streams,
  timing: Timing,
  loss: number,
): RaftOptions {
  const raft = scenario.cluster?.config?.raft;
  const swarm = scenario.chaos?.swarm === true;
  const stream = streams.stream('draw/replication');
  const apply = streams.stream('draw/apply');
  const reading = streams.stream('draw/reads');
  const defaults = DEFAULTS.raft;
  /** Returns the file's value for a setting, or else the swarm's, or else the default. */
  const setting = (key: Ranged, from: Stream, drawForSwarm: (from: Stream) => number): number =>
    statedOr(from, raft?.[key], () => (swarm ? drawForSwarm(from) : defaults[key]));
  const maxAppendEntries = setting('maxAppendEntries', stream, () =>
    Math.max(swarmBatch(stream), loss > SOME_LOSS ? BATCH_DESPITE_LOSS : 1),
  );
  const maxApplyBatch = setting('maxApplyBatch', apply, swarmBatch);
  return {
    heartbeatInterval: timing.heartbeatInterval,
    heartbeatTimeout: timing.heartbeatTimeout,
    voteGuard: timing.voteGuard,
    electionTimeout: timing.electionTimeout,
    leaderLeaseTimeout: timing.leaderLeaseTimeout,
    clockDriftPpm: raft?.clockDriftBound ?? (swarm ? swarmDriftBound(streams) : defaults.clockDriftPpm),
    reads: raft?.reads ?? (swarm ? reading.pick(['lease', 'read-index'] as const) : defaults.reads),
    maxAppendEntries,
    maxInflight: setting('maxInflight', stream, () =>
      swarmInflight(stream, maxAppendEntries, timing.latency[1]),
    ),
    snapshotThreshold: setting('snapshotThreshold', stream, swarmThreshold),
    trailingLogs: setting('trailingLogs', stream, swarmTrailing),
    maxPending: setting('maxPending', stream, swarmPending),
    maxSessions: setting('maxSessions', stream, swarmSessions),
    maxApplyBatch,
    applyDelay: setting('applyDelay', apply, () => swarmApplyDelay(apply, maxApplyBatch)),
  };
}

/**
 * Draws a limit on the entries in one batch: 1, 2 to 5, or 64. Batches of one expose bugs that larger batches
 * hide.
 */
function swarmBatch(stream: Stream): number {
  const kind = pickWeighted(stream, [
    ['one', 4],
    ['few', 3],
    ['many', 3],
  ]);
  return kind === 'one' ? 1 : kind === 'few' ? intIn(stream, [2, 5]) : 64;
}

/** Draws `maxInflight`, from the minimum that sustains the replication rate on this network upwards. */
function swarmInflight(stream: Stream, batch: number, longest: Micros): number {
  const min = Math.max(1, Math.ceil((SLOWEST_PER_SECOND * 2 * longest) / SECOND / batch));
  const more = stream.weighted([
    [0, 3],
    [2, 3],
    [15, 3],
    [100, 1],
  ]);
  return min + more;
}

function swarmThreshold(stream: Stream): number {
  const range = pickRange(stream, [
    { range: [1, 4], weight: 5 },
    { range: [5, 20], weight: 2 },
    { range: [21, 200], weight: 2 },
    { range: exactRange(DEFAULTS.raft.snapshotThreshold), weight: 1 },
  ]);
  return intIn(stream, range);
}

function swarmTrailing(stream: Stream): number {
  const range = pickRange(stream, [
    { range: [0, 0], weight: 4 },
    { range: [1, 5], weight: 3 },
    { range: [6, 100], weight: 2 },
    { range: exactRange(DEFAULTS.raft.trailingLogs), weight: 1 },
  ]);
  return intIn(stream, range);
}

function swarmPending(stream: Stream): number {
  return stream.chance(0.2) ? intIn(stream, [1, 4]) : DEFAULTS.raft.maxPending;
}

function swarmSessions(stream: Stream): number {
  return stream.chance(0.3) ? intIn(stream, [1, 4]) : DEFAULTS.raft.maxSessions;
}

/**
 * Draws the delay between two batches of applied entries. It is 0 for half of the seeds, and otherwise short
 * enough for members to catch up.
 */
function swarmApplyDelay(stream: Stream, batch: number): Micros {
  if (stream.chance(0.5)) return 0;
  const longest = Math.min(Math.floor((batch * SECOND) / SLOWEST_APPLYING), 400 * MILLISECOND);
  return intIn(stream, [1, longest]);
}

/**
 * Draws the maximum clock drift that Raft allows for, in parts per million. Large values expose errors in the
 * lease arithmetic that small ones keep within a microsecond or two.
 */
function swarmDriftBound(streams: Streams): number {
  return streams.stream('draw/drift-bound').weighted([
    [DEFAULTS.raft.clockDriftPpm, 4],
    [50, 1],
    [5_000, 2],
    [50_000, 2],
  ]);
}
