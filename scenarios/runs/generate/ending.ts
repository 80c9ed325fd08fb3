import { SECOND } from '../../../sim/index.ts';
import type { Micros, Streams } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { AcceptanceStep } from '../../input/file/scenario-keywords.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { DrawnFeatures } from './features/draw-features.ts';
import { leaderReturnsWithin } from './raft-timing.ts';
import type { Timing } from './raft-timing.ts';

/** The share of the drawn routines in which a minority stays down, if the membership allows it. */
const MINORITY_DOWN = 0.35;

/** The share of the drawn routines with a demotion and a promotion. */
const CHANGE_SUFFRAGE = 0.25;

/** The recovery with which a run ends in place of its acceptance phase. */
const QUIET_END: Micros = 20 * SECOND;

/** The time for which a full recovery goes beyond the bound for an election, if an acceptance phase follows. */
const STEADY_PERIOD: Micros = 25 * SECOND;

/** Returns the steps of a run's acceptance phase, or undefined if it has none. */
export function generateRoutine(
  { scenario: { acceptance, balancer }, names: features }: DrawnFeatures,
  streams: Streams,
): readonly AcceptanceStep[] | undefined {
  if (acceptance !== 'drawn') return acceptance;
  const stream = streams.stream('draw/acceptance');
  const steps: AcceptanceStep[] = ['serve', 'transfer', 'join', 'remove', 'crashLeader'];
  if (stream.chance(CHANGE_SUFFRAGE)) steps.push('changeSuffrage');
  const shuffled = stream.shuffle(steps);
  const routine: AcceptanceStep[] = stream.chance(MINORITY_DOWN) ? ['minorityDown', ...shuffled] : shuffled;
  if (!features.includes('conflictingLogs')) return routine;
  // That step has two failovers, but none through a balancer. It is the last, because it leaves no voter to spare.
  return [...routine.filter((step) => step !== 'crashLeader' || balancer !== undefined), 'conflictingLogs'];
}

/**
 * Draws the duration of the recovery, which follows the faults: the stated one, unless this run gets a full one.
 *
 * @param isAccepting whether an acceptance phase follows, which waits for the cluster by itself
 */
export function generateRecovery(
  { recovery, acceptance, chaos }: Scenario,
  streams: Streams,
  timing: Timing,
  isAccepting: boolean,
): Micros {
  const election = leaderReturnsWithin(timing);
  // Once a leader is due, a full recovery shows that it stays. Without an acceptance phase, it must also serve clients.
  const needed = election + (isAccepting ? Math.min(election, STEADY_PERIOD) : election);
  const full = Math.max(DEFAULTS.recovery, Math.ceil(needed / SECOND) * SECOND);
  if (recovery === undefined && acceptance === undefined) return full;
  const usual = recovery ?? (isAccepting ? 0 : QUIET_END);
  const share = chaos?.fullRecovery;
  const isFull = share !== undefined && streams.stream('draw/recovery').chance(share);
  return isFull ? Math.max(usual, full) : usual;
}

/** Returns a scenario that ends with a quiet period in place of its acceptance phase. */
export function withQuietEnd({ acceptance, ...scenario }: Scenario): Scenario {
  return acceptance === undefined ? scenario : { ...scenario, recovery: scenario.recovery ?? QUIET_END };
}
