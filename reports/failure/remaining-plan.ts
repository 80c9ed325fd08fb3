import { nodesOfFault } from '../../sim/index.ts';
import type { Fault, TraceEvent } from '../../sim/index.ts';
import { formatCount, durationOfMicros } from '../../sim/format/text/number-format.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { Causes } from './causes.ts';
import type { ChainStep } from './chain-steps.ts';
import { chainSteps } from './chain-steps.ts';
import { describeInput } from './described-event.ts';
import { injectedFaults } from './injected-faults.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, isFromPlan, nodeOf, senderOf } from './trace-fields.ts';

/** The maximum number of faults, and of requests, that are shown in addition to a chain. */
const MAX_SHOWN = 3;

/**
 * Returns the faults and requests of a shrunk plan that the causal chain does not cover, oldest first. The
 * violation needs each of them even if no message connects the two, as when a disk was full or another
 * operation was in progress.
 */
export function remainingPlanEvents(
  events: readonly TraceEvent[],
  chain: readonly TraceEvent[],
): readonly TraceEvent[] {
  const covered = originsOf(events, chain);
  const injected = new Set(injectedFaults(events).map(({ at }) => at));
  const left = events.filter(
    (event, at) => isFromPlan(event) && !covered.has(at) && (event.e !== 'fault' || injected.has(at)),
  );
  const faults = left.filter(({ e }) => e === 'fault');
  // Many requests amount to background load, in which no single request explains much.
  return left.length - faults.length > MAX_SHOWN ? faults : left;
}

/** The events of a run, and the causal chain that is reported for it. */
interface ChainedRun {
  readonly events: readonly TraceEvent[];
  readonly chain: readonly TraceEvent[];
  /** The nodes that the violation names. */
  readonly nodes: readonly string[];
}

/**
 * Describes the remaining faults and requests of a plan. Of many faults, it shows the last ones that affected
 * the nodes of the violation and its `chain`, and counts the others: if shrinking did not finish, the early
 * ones may be irrelevant.
 */
export function remainingPlanSteps(
  left: readonly TraceEvent[],
  { events, chain, nodes }: ChainedRun,
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  const concerned = new Set([...nodes, ...chain.flatMap((event) => [nodeOf(event), senderOf(event)])]);
  // A symbolic target such as `@leader` can stand for any of these nodes.
  const affectsChain = ({ fault }: TraceEvent): boolean =>
    nodesOfFault(fault as Fault).some((node) => concerned.has(node) || node.startsWith('@'));
  const faults = left.filter(({ e }) => e === 'fault');
  const shown = [...faults.filter((each) => !affectsChain(each)), ...faults.filter(affectsChain)].slice(
    -MAX_SHOWN,
  );
  const others = faults.filter((each) => !shown.includes(each));
  return left.flatMap((event): readonly ChainStep[] => {
    const { n, t: at } = event;
    if (event === others[0]) return [{ n, at, node: null, words: formatCount(others.length, 'more fault') }];
    if (others.includes(event)) return [];
    if (event.e === 'fault') return chainSteps([event], vocabulary);
    const description = formatOperation(event, events, vocabulary);
    return [{ n, at, node: nodeOf(event), words: description, isNeeded: true }];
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

/** Describes a request of the plan, with its response if there was one. */
function formatOperation(request: TraceEvent, events: readonly TraceEvent[], vocabulary: Vocabulary): string {
  const requestText = describeInput(request, vocabulary);
  const isResponse = ({ respond }: Effect): boolean => respond === request['id'];
  const responseEvent = events.find(
    (event) => event.n >= request.n && nodeOf(event) === nodeOf(request) && effectsOf(event).some(isResponse),
  );
  if (responseEvent === undefined) return requestText;
  const when = responseEvent === request ? '' : ` after ${durationOfMicros(responseEvent.t - request.t)}`;
  const responseText = vocabulary.payload(effectsOf(responseEvent).find(isResponse)?.['body']);
  return `${requestText};${when} returns${responseText === '' ? '' : ` ${responseText}`}`;
}
