import { nodesOfFault } from '../../sim/index.ts';
import type { Fault, TraceEvent } from '../../sim/index.ts';
import { formatCount, durationOfMicros } from '../../sim/format/text/number-format.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { Causes } from './causes.ts';
import type { ChainStep } from './chain-steps.ts';
import { chainSteps } from './chain-steps.ts';
import { cause } from './described-event.ts';
import { injectedFaults } from './injected-faults.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, isOfPlan, nodeOf, senderOf } from './trace-fields.ts';

/** Most faults that are told beside a chain, and most requests. */
const FEW = 3;

/**
 * The faults and requests of a shrunk plan that the chain of causes does not tell, oldest first. The violation needs each of
 * them, though no message may lead from there to it: a disk was full, or another operation was under way.
 */
export function leftOfPlan(
  events: readonly TraceEvent[],
  chain: readonly TraceEvent[],
): readonly TraceEvent[] {
  const told = originsOf(events, chain);
  const struck = new Set(injectedFaults(events).map(({ at }) => at));
  const left = events.filter(
    (event, at) => isOfPlan(event) && !told.has(at) && (event.e !== 'fault' || struck.has(at)),
  );
  const faults = left.filter(({ e }) => e === 'fault');
  // Many requests are a load, of which no single one explains much.
  return left.length - faults.length > FEW ? faults : left;
}

/** The run, and the chain of causes that is reported of it. */
interface Account {
  readonly events: readonly TraceEvent[];
  readonly chain: readonly TraceEvent[];
  /** Those that the violation names. */
  readonly nodes: readonly string[];
}

/**
 * What is left of a plan in words. Of many faults, those are told that struck the nodes of the violation and its `chain` last, and the
 * others are counted: where shrinking came to no end, the first ones may not matter.
 */
export function leftSteps(
  left: readonly TraceEvent[],
  { events, chain, nodes }: Account,
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  const concerned = new Set([...nodes, ...chain.flatMap((event) => [nodeOf(event), senderOf(event)])]);
  // A symbol such as `@leader` can stand for any of them.
  const strikes = ({ fault }: TraceEvent): boolean =>
    nodesOfFault(fault as Fault).some((node) => concerned.has(node) || node.startsWith('@'));
  const faults = left.filter(({ e }) => e === 'fault');
  const told = [...faults.filter((each) => !strikes(each)), ...faults.filter(strikes)].slice(-FEW);
  const others = faults.filter((each) => !told.includes(each));
  return left.flatMap((event): readonly ChainStep[] => {
    const { n, t: at } = event;
    if (event === others[0]) return [{ n, at, node: null, words: formatCount(others.length, 'more fault') }];
    if (others.includes(event)) return [];
    if (event.e === 'fault') return chainSteps([event], vocabulary);
    const words = formatOperation(event, events, vocabulary);
    return [{ n, at, node: nodeOf(event), words, isNeeded: true }];
  });
}

/** Positions of the events of the chain, and of those that led to them by messages and timers. */
function originsOf(events: readonly TraceEvent[], chain: readonly TraceEvent[]): ReadonlySet<number> {
  const causes = new Causes(events, events.length - 1);
  const found = new Set<number>();
  for (const event of chain) {
    let at: number | null = events.indexOf(event);
    while (at !== null && !found.has(at)) {
      found.add(at);
      at = causes.timerOrigin(at) ?? causes.trigger(at);
    }
  }
  return found;
}

/** A request of the plan, and its answer if there was one. */
function formatOperation(request: TraceEvent, events: readonly TraceEvent[], vocabulary: Vocabulary): string {
  const asked = cause(request, vocabulary);
  const answers = ({ respond }: Effect): boolean => respond === request['id'];
  const answered = events.find(
    (event) => event.n >= request.n && nodeOf(event) === nodeOf(request) && effectsOf(event).some(answers),
  );
  if (answered === undefined) return asked;
  const when = answered === request ? '' : ` after ${durationOfMicros(answered.t - request.t)}`;
  const answer = vocabulary.payload(effectsOf(answered).find(answers)?.['body']);
  return `${asked};${when} returns${answer === '' ? '' : ` ${answer}`}`;
}
