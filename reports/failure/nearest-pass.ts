import type { ChainStep } from './chain-steps.ts';
import type { DescribedEvent } from './described-event.ts';

const NOTHING_MORE = 'does nothing more';

/** The point at which a passing run diverges from a failing run that is identical up to there. */
export interface NearestPass {
  /** The first event of the failing run that the other one does not have. */
  readonly event: DescribedEvent;
  /** The event that the passing run has at that point. */
  readonly instead: DescribedEvent;
}

/**
 * Whether there is evidence that a divergence matters to the failure: its event is a step of the causal chain, or a fault
 * without which the other run passes. Any other event is merely the first to be shifted by some change. That a run passes
 * without its only fault is no news.
 */
export function isRelevantDivergence(
  { event, instead }: NearestPass,
  chain: readonly Pick<ChainStep, 'n' | 'node' | 'planned' | 'isGroup'>[],
): boolean {
  if (!event.words.startsWith('FAULT ')) return chain.some(({ n }) => n === event.n);
  const [fault, other] = chain.filter(({ node, planned }) => node === null && planned !== undefined);
  return instead.node === null || fault === undefined || other !== undefined || fault.isGroup === true;
}

/**
 * Returns the first difference between the descriptions of the two steps: their inputs, or else their first
 * differing effect. Returns null if they differ only in their time. `passing` is null if the failing step is
 * a fault that the passing run does not have there.
 */
export function differenceOf({
  event,
  instead,
}: NearestPass): { readonly failing: string; readonly passing: string | null } | null {
  const [failing = [], passing = []] = [event, instead].map(({ words }) =>
    words.replace(/^FAULT /, '').split('; '),
  );
  if (event.node === null && instead.node !== null) return { failing: failing[0] ?? '', passing: null };
  if (event.node !== instead.node || failing[0] !== passing[0])
    return { failing: failing[0] ?? '', passing: passing[0] ?? '' };
  const at = [...failing, ''].findIndex((part, position) => part !== (passing[position] ?? ''));
  if (at === -1) return null;
  return { failing: failing[at] ?? NOTHING_MORE, passing: passing[at] ?? NOTHING_MORE };
}
