import { MILLISECOND, SECOND, streams } from '../../../sim/index.ts';
import type { Fault, Micros, ServiceChoices, SystemInput } from '../../../sim/index.ts';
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
 * In some runs, the faults end with a dependency that is stopped, and refuses connections until its clients have used up
 * their retries. After other faults, it either is back within a second, or does not respond at all. In a system without
 * kills, the dependency is isolated instead.
 */
export function withLongOutage(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { calibration, databases, dependencies = [], general, kinds, hasLongOutages } = choices;
  const { mayKill = kinds.includes('kill'), mayLengthen = false } = choices;
  const { seed, span } = input;
  const phase = span.chaos - (calibration?.start ?? 0);
  if (hasLongOutages !== true || calibration?.starts === false || phase < SECOND) return input;
  const stream = streams(seed).stream('generate/long-outage');
  if (!(mayKill || general.includes('isolate')) || !hasTurn('longOutage', seed, stream)) return input;
  const nodes = [...new Set([...databases, ...dependencies])];
  const round = roundOf(seed, stream);
  const node = nodes[round % nodes.length];
  if (node === undefined) return input;

  const percentOfPhase = (percent: number): Micros => wholeMilliseconds((phase * percent) / 100);
  const length = percentOfPhase(stream.int(...LENGTH_PERCENT));
  const added = mayLengthen
    ? (ADDED_SECONDS[Math.floor(round / nodes.length) % ADDED_SECONDS.length] ?? 0) * SECOND
    : 0;
  // A few requests still follow it.
  const end = span.chaos - percentOfPhase(5);
  const from = end - length;
  // A user's program may take long to handle SIGTERM.
  const signal = databases.includes(node) ? stream.pick(['SIGTERM', 'SIGKILL'] as const) : 'SIGKILL';
  const fault: Fault = mayKill
    ? { kind: 'crash', node, signal, stays: 'down', for: length + added }
    : { kind: 'isolate', node, clients: true, for: length + added };
  // The first half keeps its rate of requests, which a circuit breaker needs to open.
  return stretched(endingWith(input, { from, faults: [{ at: from, fault }] }), end - length / 2, end, added);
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
