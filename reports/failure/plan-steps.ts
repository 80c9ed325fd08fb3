import { formatCount, durationOfMicros, moment } from '../../sim/format/text/number-format.ts';
import { faultKey, nodesOfFault } from '../../sim/index.ts';
import type { Fault, TraceEvent } from '../../sim/index.ts';
import { groupBy } from '../../sim/primitives/values/group-by.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import type { ChainStep } from './chain-steps.ts';
import { describeEffects, describeInput } from './described-event.ts';
import { firingOf } from './fired-faults.ts';
import { messagesLostTo } from './injected-faults.ts';
import { effectsOf, nodeOf } from './trace-fields.ts';

/** The maximum number of steps for a plan's items. More items are grouped. */
export const MAX_PLAN_STEPS = 10;

/** Equal items are grouped from this number on, even if there is room for all. */
const MIN_REPEATS = 4;

/** The number of the chain's own latest requests and cited items that are never grouped. */
const UNGROUPED = 4;

/** One fault or request of a plan, with its step. */
interface Item {
  readonly step: ChainStep;
  /** What the plan asks for, without the outcome. */
  readonly label: string;
  /** The item's response, or the messages that it has dropped. */
  readonly outcome: string | undefined;
  /** Whether the item is a fault that had no effect. */
  readonly isSkipped: boolean;
  /** The kind of a fault, or `request`. */
  readonly kind: string;
  readonly nodes: readonly string[];
  /** The step of the chain that has already described the item, if any. */
  readonly own: ChainStep | undefined;
}

type Group = readonly [Item, ...Item[]];

/** Whether all items of a plan can be shown if only equal ones share a step. */
export function fitsIntoSteps(planned: readonly TraceEvent[], vocabulary: Vocabulary): boolean {
  return (
    equalItems(planned, vocabulary).reduce(
      (sum, { length }) => sum + (length < MIN_REPEATS ? length : 1),
      0,
    ) <= MAX_PLAN_STEPS
  );
}

/** Returns the faults that share a step with equal ones. A failure may need them all, as that of a leak does. */
export function repeatedFaults(
  planned: readonly TraceEvent[],
  vocabulary: Vocabulary,
): readonly TraceEvent[] {
  const faults = planned.filter(({ e }) => e === 'fault');
  return equalItems(faults, vocabulary)
    .filter(({ length }) => length >= MIN_REPEATS)
    .flat();
}

function equalItems(
  planned: readonly TraceEvent[],
  vocabulary: Vocabulary,
): readonly (readonly TraceEvent[])[] {
  return groupBy(planned, (event) => `${nodeOf(event)} ${describeInput(event, vocabulary)}`);
}

/**
 * Returns the chain with a step for each of the `planned` events: a fault with what it hit, and a request with its
 * response. The violation of a shrunk run needs each of them, even if no message connects the two.
 */
export function withPlan(
  chain: readonly ChainStep[],
  planned: readonly TraceEvent[],
  events: readonly TraceEvent[],
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  const outcomes = outcomesOf(events, chain, vocabulary);
  const items = planned.map((event): Item => {
    const [node, fault] = [nodeOf(event), event['fault'] as Fault | undefined];
    const input = describeInput(event, vocabulary).replace(/^FAULT /, '');
    // A step that saves has the number of the event in which its save ends.
    const end = event.t + Number(effectsOf(event).find(({ save }) => save)?.['save'] ?? 0);
    const own = chain.find(
      ({ n, at, node: where, words }) =>
        where === node && (n === event.n || (end > event.t && at === end)) && words.includes(input),
    );
    const fired = fault === undefined ? undefined : firingOf(event, events);
    const label = fired?.words ?? input;
    const skipped = effectsOf(event).filter((effect) => 'skipped' in effect);
    const outcome = outcomes.get(event) ?? describeEffects(skipped, node, vocabulary)[0];
    const base = own ?? { n: event.n, at: event.t, node, words: input };
    const words = [fired?.words ?? base.words, outcome ?? []].flat().join('; ');
    const nodes = fault === undefined ? [node ?? []].flat() : nodesOfFault(fault);
    const kind = fault === undefined ? 'request' : faultKey(fault);
    const step = { ...base, ...fired, words, planned: label, ...(fault && ({ isFault: true } as const)) };
    return { step, label, outcome, isSkipped: skipped.length > 0, kind, nodes, own };
  });
  const single = items.filter(({ own }) => own && (own.node !== null || own.isEvidence)).slice(-UNGROUPED);
  const groups = grouped(
    items.filter((item) => !single.includes(item)),
    MAX_PLAN_STEPS - single.length,
  );
  const others = chain.filter((step) => !items.some(({ own }) => own === step));
  return [...others, ...single.map(({ step }) => step), ...groups.map(stepOfGroup)];
}

/** Describes the messages that each fault has dropped, and each response that the chain does not show. */
function outcomesOf(
  events: readonly TraceEvent[],
  chain: readonly ChainStep[],
  vocabulary: Vocabulary,
): ReadonlyMap<TraceEvent, string> {
  const outcomes = new Map<TraceEvent, string>();
  const requests = new Map<string, TraceEvent>();
  for (const event of events) {
    if (event.e === 'request') requests.set(`${nodeOf(event)} ${String(event['id'])}`, event);
    for (const { respond, body } of effectsOf(event)) {
      const request = typeof respond === 'number' ? requests.get(`${nodeOf(event)} ${respond}`) : undefined;
      if (request?.['from'] !== null) continue;
      if (chain.some(({ n, words }) => n === event.n && words.includes('returns'))) continue;
      const wait = event.t === request.t ? '' : `after ${durationOfMicros(event.t - request.t)} `;
      outcomes.set(request, `${wait}returns ${vocabulary.payload(body)}`.trimEnd());
    }
  }
  for (const [fault, lost] of messagesLostTo(events)) {
    const [first, ...more] = lost.filter(({ message }) => !message || !vocabulary.isRoutine?.(message));
    if (first === undefined) continue;
    const one = `${first.message ? vocabulary.payload(first.message) : 'a message'} from ${first.from}`;
    outcomes.set(fault, `drops ${more.length > 0 ? formatCount(more.length + 1, 'message') : one}`);
  }
  return outcomes;
}

/** Groups repeated items. While there are more than `max` groups, it merges the kind that has the most. */
function grouped(items: readonly Item[], max: number): readonly Group[] {
  const equal = groupBy(items, ({ step, label }) => `${step.node} ${label}`);
  const few = equal.flatMap((group) =>
    group.length < MIN_REPEATS ? group.map((item): Group => [item]) : [group],
  );
  const kinds = groupBy(few.length > max ? equal : few, ([{ kind }]) => kind);
  // A request says less about a failure than a fault does.
  const size = (kind: readonly [Group, ...Group[]]): number =>
    (kind[0][0].kind === 'request' ? 2 : 1) * kind.length;
  let excess = kinds.flat().length - max;
  return kinds
    .sort((a, b) => size(b) - size(a))
    .flatMap((kind) => {
      if (excess <= 0) return kind;
      excess -= kind.length - 1;
      return groupBy(
        kind.flat().sort((a, b) => a.step.n - b.step.n),
        () => '',
      );
    });
}

function stepOfGroup(group: Group): ChainStep {
  const [first] = group;
  if (group.length === 1) return first.step;
  const { n, at, node, isFault } = first.step;
  const isEqual = group.every(({ step, label }) => label === first.label && step.node === node);
  const nodes = [...new Set(group.flatMap((item) => item.nodes))].join(', ');
  const planned = `${group.length} × ${isEqual ? first.label : `${first.kind}${nodes && ` at ${nodes}`}`}`;
  const last = group.at(-1) ?? first;
  const resultOf = ({ outcome }: Item): string | undefined => outcome?.replace(/^after .*? (?=returns)/, '');
  const alike = group.filter((item) => item !== last && resultOf(item) === resultOf(last)).length;
  const outcome =
    last.outcome === undefined
      ? ''
      : ` ${last.outcome}${alike > 0 ? ` (the same for ${alike + 1} of ${group.length})` : ''}`;
  // The summary counts only the faults that took effect.
  const skipped = last.isSkipped ? 0 : group.filter(({ isSkipped }) => isSkipped).length;
  const words = `${planned}${skipped > 0 ? ` (${skipped} skipped)` : ''}; the last at ${moment(last.step.at)}${outcome}`;
  return {
    n,
    at,
    node: isEqual || first.kind !== 'request' ? node : 'workload',
    words,
    planned,
    isGroup: true,
    ...(isFault && { isFault }),
  };
}
