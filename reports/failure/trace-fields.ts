import type { TraceEvent } from '../../sim/index.ts';

/** What an event led to, as a trace has it. */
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

/** The number of the event that set the timer which has fired; null: the trace does not say. */
export function sinceOf(event: TraceEvent): number | null {
  const since = effectsOf(event).find((effect) => 'since' in effect)?.['since'];
  return typeof since === 'number' ? since : null;
}

/** What a process has read or changed on its own machine, such as files by their paths. */
export function usedBy(event: TraceEvent, how: 'reads' | 'changes'): readonly string[] {
  return effectsOf(event).flatMap((effect) =>
    Array.isArray(effect[how]) ? (effect[how] as readonly string[]) : [],
  );
}

/** Something that a step has read or changed, such as a file. */
export interface Use {
  /** Who has it: the node itself, or a machine or server that several nodes use. */
  readonly owner: string | null;
  readonly isShared: boolean;
  readonly what: string;
}

/** The same as {@link usedBy}, with who has each thing. */
export function usesOf(event: TraceEvent | undefined, how: 'reads' | 'changes'): readonly Use[] {
  if (event === undefined) return [];
  return effectsOf(event).flatMap((effect) => {
    const { on, [how]: used } = effect;
    if (!Array.isArray(used)) return [];
    const isShared = typeof on === 'string';
    return (used as readonly string[]).map((what) => ({
      owner: isShared ? on : nodeOf(event),
      isShared,
      what,
    }));
  });
}

/** What the steps of an event are parts of, such as transactions. */
export function wholesOf(event: TraceEvent): readonly string[] {
  return effectsOf(event).flatMap(({ of }) => (typeof of === 'string' ? [of] : []));
}

/** The node that an event happened to; null for what happened to the world. */
export function nodeOf(event: TraceEvent): string | null {
  return textOf(event, 'node');
}

/** The node that sent what the event is about; null for none. */
export function senderOf(event: TraceEvent): string | null {
  return textOf(event, 'from');
}

/** Whether the plan has asked for it: a fault, or a request. */
export function isOfPlan(event: TraceEvent): boolean {
  return event.e === 'fault' || (event.e === 'request' && event['from'] === null);
}

/** Whether an effect is what a process has noted about itself, or what its state is called from then on. */
export function isNote(effect: Effect): boolean {
  return 'note' in effect || 'becomes' in effect;
}

/** Whether something about the node itself has changed. */
export function isNoted(event: TraceEvent): boolean {
  return effectsOf(event).some(isNote);
}

/** The same for events that differ in numbers alone. */
export function shapeOf(event: TraceEvent): string {
  const what = event['message'] ?? event['body'] ?? event['timer'] ?? '';
  return `${event.e} ${nodeOf(event)} ${senderOf(event)} ${JSON.stringify(what).replace(/\d+/g, '#')}`;
}

function textOf(event: TraceEvent, field: string): string | null {
  const value = event[field];
  return typeof value === 'string' ? value : null;
}
