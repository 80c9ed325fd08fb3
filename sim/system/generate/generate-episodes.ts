import { MILLISECOND, SECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import type { SystemInput } from '../../input/system-input.ts';
import type { Fault, TimedFault } from '../../plan/fault-plan.ts';
import type { Stream } from '../../random/stream.ts';
import { streams } from '../../random/streams.ts';
import type { FaultOption } from '../../input/drawn-faults.ts';
import { overInTime } from './generate-fault.ts';
import { durationForPrograms, momentForPrograms, signalForPrograms } from './program-faults.ts';
import type { ProgramHabits } from '../../input/calibration.ts';

/** What episodes may consist of. */
export interface EpisodeChoices {
  /** The nodes that serve others. */
  readonly servers: readonly string[];
  readonly faults: readonly FaultOption[];
  readonly habits: ProgramHabits;
}

/** How often an episode begins with each kind. */
const TROUBLES = { crash: 3, kill: 3, diskFull: 3, diskSlow: 3, pause: 1, lossy: 1 } as const;
type Trouble = keyof typeof TROUBLES;

/** Restarts take real time, above all those of a database. */
const MAX_FAULTS = 24;

/**
 * The input with episodes in half of the runs: a server gets into trouble just before a request, and is restarted a few requests
 * later. Faults that are drawn one by one mostly meet an idle server, and are far apart: what a program has got wrong during one
 * is repaired before the next one can show it. Some of these runs also have {@link lastAnswers}.
 */
export function withEpisodes(input: SystemInput, choices: EpisodeChoices): SystemInput {
  const { seed, plan, span } = input;
  const stream = streams(seed).stream('generate/episodes');
  if (span.chaos < SECOND || choices.servers.length === 0 || stream.chance(0.5)) return input;
  const asked = plan.requests.map(({ at }) => wholeMilliseconds(at)).filter((at) => at < span.chaos);
  // Programs that nobody asks for anything are taken to be busy all the time.
  const busy =
    asked.length > 0 ? asked : Array.from({ length: span.chaos / SECOND }, (_, second) => second * SECOND);
  const lateAnswers = streams(seed).stream('generate/late-answers');
  const episodes = [
    ...episodesOfOneServer(stream, choices, busy, span.chaos),
    ...(lateAnswers.chance(0.3) ? lastAnswers(lateAnswers, choices, span.chaos) : []),
  ]
    .filter(({ at }) => at < span.chaos)
    .map(({ at, fault }) => ({ at, fault: overInTime(fault, span.chaos - at) }));
  return {
    ...input,
    plan: { ...plan, faults: [...plan.faults, ...episodes].toSorted((a, b) => a.at - b.at) },
  };
}

/** One after the other, and all with the same kind of trouble: each is another try at the same bugs. */
function episodesOfOneServer(
  stream: Stream,
  { servers, faults, habits }: EpisodeChoices,
  busy: readonly Micros[],
  chaos: Micros,
): readonly TimedFault[] {
  const node = serverFrom(stream, servers, habits);
  const troubles = (Object.keys(TROUBLES) as Trouble[]).filter(
    (kind) => faults.includes(kind) && (writes(node, habits) || !kind.startsWith('disk')),
  );
  if (troubles.length === 0) return [];
  const trouble = stream.weighted(troubles.map((kind) => [kind, TROUBLES[kind]] as const));
  const ends = troubles.filter((kind) => kind === 'crash' || kind === 'kill');
  const longestRest = wholeMilliseconds(chaos / stream.pick([1, 4, 16])) / MILLISECOND;
  const timed: TimedFault[] = [];
  /** Adds a fault, and returns when it is over. */
  const add = (at: Micros, kind: Trouble): Micros => {
    const fault = faultOf(kind, node, habits, stream);
    timed.push({ at, fault });
    return at + ('for' in fault ? (fault.for ?? 0) : 0);
  };
  for (let over = 0; timed.length < MAX_FAULTS;) {
    const rested = over + stream.int(1, longestRest) * MILLISECOND;
    const request = busy.find((at) => at >= rested);
    if (request === undefined) break;
    over = add(request - MILLISECOND, trouble);
    if (ends.length === 0 || stream.chance(0.2)) continue;
    const from = stream.chance(0.7) ? over : request;
    const later = busy.filter((at) => at > from)[stream.int(0, 3)] ?? from;
    over = Math.max(over, add(later + shortTime(stream), stream.pick(ends)));
  }
  return timed;
}

/**
 * Again and again, what one server sends another is held back for most of a timeout, and then the other is cut off from it. What
 * that one has heard last, such as the grant of a lease, is much older than it seems.
 */
function lastAnswers(
  stream: Stream,
  { servers, faults, habits }: EpisodeChoices,
  chaos: Micros,
): readonly TimedFault[] {
  const { delays } = habits;
  if (servers.length < 2 || delays.length === 0 || !faults.includes('clog') || !faults.includes('cut'))
    return [];
  const from = serverFrom(stream, servers, habits);
  const others = servers.filter((node) => node !== from);
  const timed: TimedFault[] = [];
  for (let at = shortTime(stream); at < chaos && timed.length < MAX_FAULTS; at += shortTime(stream)) {
    const to = stream.pick(others);
    // The longer delays of a program are its timeouts.
    const timeout = Math.max(stream.pick(delays), stream.pick(delays));
    const held = wholeMilliseconds((timeout * stream.int(80, 99)) / 100);
    const cut = wholeMilliseconds(timeout * stream.int(1, 2));
    timed.push({ at, fault: { kind: 'clog', link: { from, to }, for: held } });
    timed.push({ at: at + held, fault: { kind: 'cut', link: { from: to, to: from }, for: cut } });
    at += held + cut;
  }
  return timed;
}

/** Mostly one that keeps data, if there is one. */
function serverFrom(stream: Stream, servers: readonly string[], habits: ProgramHabits): string {
  return stream.weighted(
    servers.map((node) => [node, writes(node, habits) ? 2 * servers.length : 1] as const),
  );
}

function writes(node: string, { syncing, changing = [] }: ProgramHabits): boolean {
  return syncing.includes(node) || changing.includes(node);
}

/** A crash is over so soon that the others go on with what they had begun before it. */
function faultOf(kind: Trouble, node: string, habits: ProgramHabits, stream: Stream): Fault {
  const lasts = stream.chance(0.5) ? durationForPrograms(stream, habits) : shortTime(stream);
  switch (kind) {
    case 'crash':
    case 'kill': {
      const signal = kind === 'kill' ? 'SIGKILL' : signalForPrograms(stream);
      const { when } = momentForPrograms(stream, node, habits);
      return {
        kind: 'crash',
        node,
        ...(when !== undefined && { when: { ...when, n: Math.ceil(when.n / 3) } }),
        ...(signal === undefined ? { for: shortTime(stream) } : { signal }),
      };
    }
    case 'diskSlow': {
      const slowest = durationForPrograms(stream, habits);
      return { kind, node, latency: [0, slowest], for: Math.max(lasts, slowest) };
    }
    case 'lossy':
      return { kind, target: node, loss: stream.int(5, 15) / 20, for: durationForPrograms(stream, habits) };
    case 'diskFull':
    case 'pause':
      return { kind, node, for: lasts };
  }
}

/** From 10 ms to a second. */
function shortTime(stream: Stream): Micros {
  return stream.pick([10, 30, 100]) * stream.int(1, 10) * MILLISECOND;
}

function wholeMilliseconds(time: Micros): Micros {
  return Math.floor(time / MILLISECOND) * MILLISECOND;
}
