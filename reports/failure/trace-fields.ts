import type { TraceEvent } from '../../sim/index.ts';

/** One effect of an event as a trace records it, such as a sent message, a save or a timer. */
export type Effect = Readonly<Record<string, unknown>>;

/** The effects of an event, in their order. */
export function effectsOf(event: TraceEvent): readonly Effect[] {
  const effects = event['effects'];
  return Array.isArray(effects) ? (effects as readonly Effect[]) : [];
}

/** Whether an effect sends something that never arrives. */
export function isLost({ fate }: Effect): boolean {
  return fate === 'lost' || fate === 'cut';
}

/** The messages that an event sent and that never arrive. */
export function lostBy(event: TraceEvent): readonly Effect[] {
  return effectsOf(event).filter(isLost);
}

/**
 * Returns the number of the event that set the timer which fires in this event, or null if the trace does not
 * record it.
 */
export function sinceOf(event: TraceEvent): number | null {
  const since = effectsOf(event).find((effect) => 'since' in effect)?.['since'];
  return typeof since === 'number' ? since : null;
}

/**
 * Returns the number of the event that sent this event's message, set its timer, or began its save or its pause within a
 * step. It is null if the plan has caused the event.
 */
export function causeOf(event: TraceEvent): number | null {
  const { cause } = event;
  // All waits of a program share one timer.
  return (event.e === 'timer' ? sinceOf(event) : null) ?? (typeof cause === 'number' ? cause : null);
}

/**
 * Returns the names of the local resources, such as file paths, that a process read or changed in an event.
 */
export function usedBy(event: TraceEvent, how: 'reads' | 'changes'): readonly string[] {
  return effectsOf(event).flatMap((effect) =>
    Array.isArray(effect[how]) ? (effect[how] as readonly string[]) : [],
  );
}

/** A resource that a step read or changed, such as a file. */
export interface ResourceUse {
  /** The resource's owner: the node itself, or a machine or server that several nodes share. */
  readonly owner: string | null;
  readonly what: string;
}

/** Returns the resources that a process read or changed in an event, each with its owner. */
export function usesOf(event: TraceEvent, how: 'reads' | 'changes'): readonly ResourceUse[] {
  return effectsOf(event).flatMap((effect) => {
    const { on, [how]: used } = effect;
    if (!Array.isArray(used)) return [];
    return (used as readonly string[]).map((what) => ({
      owner: typeof on === 'string' ? on : nodeOf(event),
      what,
    }));
  });
}

/** Returns the ids of the groups, such as transactions, that an event's actions belong to. */
export function groupsOf(event: TraceEvent): readonly string[] {
  return effectsOf(event).flatMap(({ of }) => (typeof of === 'string' ? [of] : []));
}

/** Returns the node at which an event occurred, or null for an event of the whole simulation. */
export function nodeOf(event: TraceEvent): string | null {
  return textOf(event, 'node');
}

/** Returns the sender of the event's message or request, or null if there is none. */
export function senderOf(event: TraceEvent): string | null {
  return textOf(event, 'from');
}

/** Whether an event is a fault or a request that comes from the plan, even one that was dropped or skipped. */
export function isFromPlan(event: TraceEvent): boolean {
  return event.e === 'fault' || event.e === 'skipped' || event['from'] === null;
}

/** Whether an effect is a note that a process logged, or a change of its state's label. */
export function isNote(effect: Effect): boolean {
  return 'note' in effect || 'becomes' in effect;
}

/** Whether the node logged a note or changed its state's label in this event. */
export function hasNote(event: TraceEvent): boolean {
  return effectsOf(event).some(isNote);
}

function textOf(event: TraceEvent, field: string): string | null {
  const value = event[field];
  return typeof value === 'string' ? value : null;
}
