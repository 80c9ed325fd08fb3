import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import { overInTime } from './generate-fault.ts';
import { durationForPrograms, triggerForPrograms, signalForPrograms } from './program-faults.ts';
import type { ProgramProfile } from '../../runs/input/calibration.ts';

/**
 * The nodes and kinds of fault that episodes can use. In an episode, a server gets a fault just before a
 * request, and is restarted a few requests later.
 */
export interface EpisodeChoices {
  /** The nodes that serve others. */
  readonly servers: readonly string[];
  readonly faults: readonly FaultOption[];
  readonly habits: ProgramProfile;
}

/**
 * The relative weight with which each kind of fault is drawn for an episode, in which a server gets that
 * fault just before a request and is then restarted.
 */
const EPISODE_WEIGHTS = { crash: 3, kill: 3, diskFull: 3, diskSlow: 3, pause: 1, lossy: 1 } as const;
type EpisodeFault = keyof typeof EPISODE_WEIGHTS;

/**
 * The maximum number of faults in a series of episodes. Restarts take real time, especially those of a
 * database.
 */
const MAX_FAULTS = 24;

/**
 * Adds episodes to half of all runs. In an episode, a server gets a fault just before a request, and is
 * restarted a few requests later. Independent faults mostly hit an idle server and are far apart, so a
 * program repairs the damage of one before the next can expose it. Some of these runs also get
 * {@link staleResponseEpisodes}.
 */
export function withEpisodes(input: SystemInput, choices: EpisodeChoices): SystemInput {
  const { seed, plan, span } = input;
  const stream = streams(seed).stream('generate/episodes');
  if (span.chaos < SECOND || choices.servers.length === 0 || stream.chance(0.5)) return input;
  const requestTimes = plan.requests.map(({ at }) => wholeMilliseconds(at)).filter((at) => at < span.chaos);
  // Programs without planned requests are assumed to be busy all the time.
  const busy =
    requestTimes.length > 0
      ? requestTimes
      : Array.from({ length: span.chaos / SECOND }, (_, second) => second * SECOND);
  const staleStream = streams(seed).stream('generate/late-answers');
  const episodes = [
    ...episodesOfOneServer(stream, choices, busy, span.chaos),
    ...(staleStream.chance(0.3) ? staleResponseEpisodes(staleStream, choices, span.chaos) : []),
  ]
    .filter(({ at }) => at < span.chaos)
    .map(({ at, fault }) => ({ at, fault: overInTime(fault, span.chaos - at) }));
  return {
    ...input,
    plan: { ...plan, faults: [...plan.faults, ...episodes].toSorted((a, b) => a.at - b.at) },
  };
}

/**
 * Draws consecutive episodes for one server. All use the same kind of fault, so each is another attempt at
 * the same bugs.
 */
function episodesOfOneServer(
  stream: Stream,
  { servers, faults, habits: behavior }: EpisodeChoices,
  busy: readonly Micros[],
  chaos: Micros,
): readonly TimedFault[] {
  const node = serverFrom(stream, servers, behavior);
  const kinds = (Object.keys(EPISODE_WEIGHTS) as EpisodeFault[]).filter(
    (kind) => faults.includes(kind) && (writes(node, behavior) || !kind.startsWith('disk')),
  );
  if (kinds.length === 0) return [];
  const firstKind = stream.weighted(kinds.map((kind) => [kind, EPISODE_WEIGHTS[kind]] as const));
  const ends = kinds.filter((kind) => kind === 'crash' || kind === 'kill');
  const longestRest = wholeMilliseconds(chaos / stream.pick([1, 4, 16])) / MILLISECOND;
  const timed: TimedFault[] = [];
  /** Adds a fault, and returns its end time. */
  const add = (at: Micros, kind: EpisodeFault): Micros => {
    const fault = faultOf(kind, node, behavior, stream);
    timed.push({ at, fault });
    return at + ('for' in fault ? (fault.for ?? 0) : 0);
  };
  for (let over = 0; timed.length < MAX_FAULTS;) {
    const rested = over + stream.int(1, longestRest) * MILLISECOND;
    const request = busy.find((at) => at >= rested);
    if (request === undefined) break;
    over = add(request - MILLISECOND, firstKind);
    if (ends.length === 0 || stream.chance(0.2)) continue;
    const from = stream.chance(0.7) ? over : request;
    const later = busy.filter((at) => at > from)[stream.int(0, 3)] ?? from;
    over = Math.max(over, add(later + shortTime(stream), stream.pick(ends)));
  }
  return timed;
}

/**
 * Draws episodes in which one server's messages to another are delayed for most of a timeout, after which the
 * receiver is cut off from the sender. The last message that it received, such as a lease grant, is then much
 * older than it appears.
 */
function staleResponseEpisodes(
  stream: Stream,
  { servers, faults, habits: behavior }: EpisodeChoices,
  chaos: Micros,
): readonly TimedFault[] {
  const { delays } = behavior;
  if (servers.length < 2 || delays.length === 0 || !faults.includes('clog') || !faults.includes('cut'))
    return [];
  const from = serverFrom(stream, servers, behavior);
  const others = servers.filter((node) => node !== from);
  const timed: TimedFault[] = [];
  for (let at = shortTime(stream); at < chaos && timed.length < MAX_FAULTS; at += shortTime(stream)) {
    const to = stream.pick(others);
    // A program's longer delays are probably its timeouts.
    const timeout = Math.max(stream.pick(delays), stream.pick(delays));
    const held = wholeMilliseconds((timeout * stream.int(80, 99)) / 100);
    const cut = wholeMilliseconds(timeout * stream.int(1, 2));
    timed.push({ at, fault: { kind: 'clog', link: { from, to }, for: held } });
    timed.push({ at: at + held, fault: { kind: 'cut', link: { from: to, to: from }, for: cut } });
    at += held + cut;
  }
  return timed;
}

/** Picks a server, preferring one that writes to its disk. */
function serverFrom(stream: Stream, servers: readonly string[], behavior: ProgramProfile): string {
  return stream.weighted(
    servers.map((node) => [node, writes(node, behavior) ? 2 * servers.length : 1] as const),
  );
}

function writes(node: string, { syncing, changing = [] }: ProgramProfile): boolean {
  return syncing.includes(node) || changing.includes(node);
}

/**
 * Draws one fault of an episode. A crash is so short that the other nodes continue with the work that they
 * began before it.
 */
function faultOf(kind: EpisodeFault, node: string, behavior: ProgramProfile, stream: Stream): Fault {
  const lasts = stream.chance(0.5) ? durationForPrograms(stream, behavior) : shortTime(stream);
  switch (kind) {
    case 'crash':
    case 'kill': {
      const signal = kind === 'kill' ? 'SIGKILL' : signalForPrograms(stream);
      const { when } = triggerForPrograms(stream, node, behavior);
      return {
        kind: 'crash',
        node,
        ...(when !== undefined && { when: { ...when, n: Math.ceil(when.n / 3) } }),
        ...(signal === undefined ? { for: shortTime(stream) } : { signal }),
      };
    }
    case 'diskSlow': {
      const slowest = durationForPrograms(stream, behavior);
      return { kind, node, latency: [0, slowest], for: Math.max(lasts, slowest) };
    }
    case 'lossy':
      return { kind, target: node, loss: stream.int(5, 15) / 20, for: durationForPrograms(stream, behavior) };
    case 'diskFull':
    case 'pause':
      return { kind, node, for: lasts };
  }
}

/** Draws a duration from 10 ms to 1 s. */
function shortTime(stream: Stream): Micros {
  return stream.pick([10, 30, 100]) * stream.int(1, 10) * MILLISECOND;
}

function wholeMilliseconds(time: Micros): Micros {
  return Math.floor(time / MILLISECOND) * MILLISECOND;
}
