import type { TraceEvent } from '../../world/spec/run-spec.ts';

/** What a trace has in the field `withheld` of a packet, whose `data` it leaves empty. */
export interface WithheldBytes {
  readonly size: number;
  /** The description for reports. Absent if a later packet has it. */
  readonly text?: string;
}

interface Carrier {
  readonly message?: { readonly data?: unknown; readonly withheld?: WithheldBytes } | null;
  readonly effects?: readonly Carrier[];
}

function withheldIn(seen: Carrier, recorded: Carrier | undefined): Carrier {
  const [data, withheld] = [seen.message?.data, recorded?.message?.withheld];
  if (typeof data !== 'string' || recorded?.message?.data !== '' || withheld === undefined) return seen;
  return { ...seen, message: { ...seen.message, data: '', withheld: { ...withheld, size: data.length } } };
}

/** Returns an event without the bytes that its recorded counterpart lacks, so that only their size is compared. */
export function withheldLike(event: TraceEvent, recordedEvent: TraceEvent): TraceEvent {
  const [seen, recorded] = [event, recordedEvent] as [Carrier, Carrier];
  const sent = Array.isArray(recorded.effects) ? recorded.effects.filter(hasMessage) : [];
  let next = 0;
  const effects = seen.effects?.map((effect) =>
    hasMessage(effect) ? withheldIn(effect, sent[next++]) : effect,
  );
  return { ...withheldIn(seen, recorded), ...(effects && { effects }) } as TraceEvent;
}

/** Whether a text is the recorded one, apart from the credentials that the trace has replaced with as many asterisks. */
export function matchesRecorded(seen: string, recorded: string): boolean {
  return (
    recorded === seen ||
    recorded.replace(/\*{6,}/g, ({ length }, at: number) => seen.slice(at, at + length)) === seen
  );
}

function hasMessage(effect: unknown): effect is Carrier {
  return typeof effect === 'object' && effect !== null && 'message' in effect;
}
