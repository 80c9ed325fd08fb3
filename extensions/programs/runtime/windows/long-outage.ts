import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type { Fault, Micros, ServiceChoices, Stream, SystemInput } from '../../../../sim/index.ts';
import { endingWith } from './last-faults.ts';
import { hasTurn, roundOf } from './turns.ts';

/** The range of an outage's length, in percent of the fault phase. Drivers commonly give up after 10 to 30 s. */
const LENGTH_PERCENT = [35, 65] as const;

/**
 * The seconds that are added to the outages of one dependency, in turn. Circuit breakers, caches and retry budgets commonly
 * wait for 30 s to 5 min. No run without faults shows these timers, because only a failure starts them.
 */
const ADDED_SECONDS = [60, 0, 130, 0, 60, 330];

/**
 * The turn whose outage comes first, so that requests continue for longer than the timers that it has started. One that a
 * client has not cleared may close a healthy connection.
 */
const EARLY_TURN = 3;

/**
 * In some runs, the faults end with a dependency that is stopped, and refuses connections until its clients have used up
 * their retries. After other faults, it either is back within a second, or does not respond at all. In a system without
 * kills, the dependency is isolated instead.
 */
export function withLongOutage(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { calibration, hasLongOutages, mayLengthen = false } = choices;
  const { seed, span } = input;
  const phase = span.chaos - (calibration?.start ?? 0);
  if (hasLongOutages !== true || calibration?.starts === false || phase < SECOND) return input;
  const stream = streams(seed).stream('generate/long-outage');
  if (!hasTurn('longOutage', seed, stream)) return input;
  const nodes = dependenciesOf(choices);
  const round = roundOf(seed, stream);

  const percentOfPhase = (percent: number): Micros => wholeMilliseconds((phase * percent) / 100);
  const turn = Math.floor(round / nodes.length) % ADDED_SECONDS.length;
  const isEarly = turn === EARLY_TURN;
  const length = percentOfPhase(isEarly ? LENGTH_PERCENT[0] : stream.int(...LENGTH_PERCENT));
  const added = mayLengthen ? (ADDED_SECONDS[turn] ?? 0) * SECOND : 0;
  // A few requests always precede it and follow it.
  const margin = percentOfPhase(5);
  const end = isEarly ? span.chaos - phase + margin + length : span.chaos - margin;
  const from = end - length;
  const fault = outageOf(stream, choices, round, length + added);
  if (fault === null) return input;
  // The first half keeps its rate of requests, which a circuit breaker needs to open.
  return stretched(endingWith(input, { from, faults: [{ at: from, fault }] }), end - length / 2, end, added);
}

function dependenciesOf({ databases, dependencies = [] }: ServiceChoices): readonly string[] {
  return [...new Set([...databases, ...dependencies])];
}

/** Returns an outage of the dependency whose turn it is, or null if the system has none, or allows no such fault. */
export function outageOf(
  stream: Stream,
  choices: ServiceChoices,
  round: number,
  length: Micros,
): Fault | null {
  const { databases, general, kinds, mayKill = kinds.includes('kill') } = choices;
  const nodes = dependenciesOf(choices);
  const node = nodes[round % nodes.length];
  if (node === undefined || !(mayKill || general.includes('isolate'))) return null;
  // A user's program may take long to handle SIGTERM.
  const signal = databases.includes(node) ? stream.pick(['SIGTERM', 'SIGKILL'] as const) : 'SIGKILL';
  return mayKill
    ? { kind: 'crash', node, signal, stays: 'down', for: length }
    : { kind: 'isolate', node, clients: true, for: length };
}

/** Adds time between two moments of a plan. The requests there are spread out, so the run costs little more. */
function stretched(input: SystemInput, from: Micros, to: Micros, added: Micros): SystemInput {
  const { plan, span } = input;
  const moved = <A extends { readonly at: Micros }>(item: A): A => {
    const share = Math.min(1, Math.max(0, (item.at - from) / (to - from)));
    return { ...item, at: item.at + wholeMilliseconds(share * added) };
  };
  return {
    ...input,
    plan: { ...plan, faults: plan.faults.map(moved), requests: plan.requests.map(moved) },
    span: { ...span, chaos: span.chaos + added },
  };
}

function wholeMilliseconds(time: Micros): Micros {
  return Math.floor(time / MILLISECOND) * MILLISECOND;
}
