import type { SystemWords } from '../../sim/index.ts';
import { withRunTimes } from '../../sim/format/text/run-times.ts';

/** Formatters for a protocol's data in the reports of a {@link Gate}. Arguments are JSON, as in traces. */
export interface Vocabulary {
  /** Formats a message, request or response: `append (term 7, 3 entries)`. */
  payload(payload: unknown): string;
  /** What a node does with a workload request, following its name. Default: `receives request …`. */
  readonly request?: (body: unknown) => string | undefined;
  /** Whether a message is routine, such as an acknowledgement. Reports omit it. Default: false. */
  readonly isRoutine?: (payload: unknown) => boolean;
  /** Whether a note records a fault that its process injected itself. Default: false. */
  readonly isFault?: (note: unknown) => boolean;
  /** Whether a message is a reply. Default: false. */
  readonly isAnswer?: (payload: unknown) => boolean;
  /** Formats a note. The text follows the node's name: `becomes leader of term 7`. */
  note(note: unknown): string;
  /** Formats a local action. The text follows the node's name. Default: actions are not shown. */
  readonly action?: (action: unknown) => string | undefined;
  /** Whether a local action failed. Default: false. */
  readonly hasFailed?: (action: unknown) => boolean;
  /** Formats the expiry of a timer. The text follows the node's name. Default: the timer's name. */
  readonly timer?: (name: string) => string | undefined;
}

/** Longest list of fields that is shown. */
const FIELDS_SHOWN = 8;

/** Knows no protocol: shows `kind` and the fields as they are. */
export const plainVocabulary: Vocabulary = {
  payload: inWords,
  note: (note) => `notes: ${inWords(note)}`,
};

/** The words of a system. Data without words is shown as it is. */
export function vocabularyOf(words: SystemWords = {}): Vocabulary {
  return {
    payload: (payload) => withRunTimes(words.message?.(payload) ?? plainVocabulary.payload(payload)),
    request: (body) => words.request?.(body),
    isFault: (note) => words.isFault?.(note) === true,
    isRoutine: (payload) => words.isRoutine?.(payload) === true,
    isAnswer: (payload) => words.isAnswer?.(payload) === true,
    note: (note) => withRunTimes(words.note?.(note) ?? plainVocabulary.note(note)),
    action(action) {
      const did = words.action?.(action);
      return did === undefined ? undefined : withRunTimes(did);
    },
    hasFailed: (action) => words.hasFailed?.(action) === true,
    timer: (name) => words.timer?.(name),
  };
}

/** Data in words: its `kind`, then its plain fields, lists by their length. */
function inWords(data: unknown): string {
  if (Array.isArray(data)) return `${data.length} items`;
  if (typeof data !== 'object' || data === null) return isPlain(data) ? String(data) : 'nothing';
  const { kind, ...rest } = data as Readonly<Record<string, unknown>>;
  const fields = Object.entries(rest).flatMap(([name, value]) => {
    if (Array.isArray(value)) return value.length > 0 ? [`${value.length} ${name}`] : [];
    return isPlain(value) ? [`${name} ${String(value)}`] : [];
  });
  const shown = fields.length > FIELDS_SHOWN ? [...fields.slice(0, FIELDS_SHOWN), '…'] : fields;
  const details = shown.join(', ');
  if (typeof kind !== 'string') return details;
  return details === '' ? kind : `${kind} (${details})`;
}

function isPlain(value: unknown): value is string | number | boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}
