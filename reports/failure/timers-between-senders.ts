import type { TraceEvent } from '../../sim/index.ts';
import { effectsOf, nodeOf, senderOf, sinceOf, usedBy } from './trace-fields.ts';

/**
 * Returns the positions of the timers that one sender's message set at a node and that fired before another
 * sender's message arrived. Such a timer may have ended something temporary, such as an in-memory lease. Only
 * the last timer of each message is included.
 */
export function timersBetweenSenders(
  events: readonly TraceEvent[],
  chain: readonly number[],
): readonly number[] {
  const received = chain.flatMap((at) => {
    const event = events[at];
    const from = event === undefined ? null : senderOf(event);
    return event === undefined || from === null ? [] : [{ at, n: event.n, node: nodeOf(event), from }];
  });
  const found = new Map<number, number>();
  for (const [at, event] of events.entries()) {
    const since = event.e === 'timer' ? sinceOf(event) : null;
    const setter = since === null ? undefined : received.find(({ n }) => n === since);
    if (setter === undefined || hasVisibleEffects(event)) continue;
    const isBetween = received.some(
      (later) => later.at > at && later.node === setter.node && later.from !== setter.from,
    );
    if (isBetween) found.set(setter.at, at);
  }
  return [...found.values()];
}

/** Whether a step sends a message or uses a resource, so that the chain shows it for that reason anyway. */
function hasVisibleEffects(event: TraceEvent): boolean {
  return (
    usedBy(event, 'reads').length + usedBy(event, 'changes').length > 0 ||
    effectsOf(event).some((effect) => 'send' in effect)
  );
}
