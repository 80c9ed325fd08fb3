import type { Narrator, ReportFormatters, Violation } from '../../sim/index.ts';
import { withRunTimes } from '../../sim/format/text/run-times.ts';

/** Formatters for a protocol's data in the reports of a {@link Gate}. Arguments are JSON, as in traces. */
export interface Vocabulary {
  /** Formats a message, request or response: `append (term 7, 3 entries)`. */
  payload(payload: unknown): string;
  /** Formats a workload request. The text follows the node's name. Default: `receives request …`. */
  readonly request?: (body: unknown) => string | undefined;
  /** Whether a message is routine, such as an acknowledgement. Reports omit it. Default: false. */
  readonly isRoutine?: (payload: unknown) => boolean;
  /** Whether a note records a fault that its process injected itself. Default: false. */
  readonly isFault?: (note: unknown) => boolean;
  /** See {@link ReportFormatters.isLoss}. */
  readonly isLoss?: (note: unknown) => boolean;
  /** See {@link ReportFormatters.isNoticedLate}. */
  readonly isNoticedLate?: (violation: Violation) => boolean;
  /** Whether a message is a reply. Default: false. */
  readonly isAnswer?: (payload: unknown) => boolean;
  /** Formats a note. The text follows the node's name: `becomes leader of term 7`. */
  note(note: unknown): string;
  /** See {@link ReportFormatters.isStorage}. */
  readonly isStorage?: (note: unknown) => boolean;
  /** See {@link ReportFormatters.logLine}. */
  readonly logLine?: (note: unknown) => string | undefined;
  /** See {@link ReportFormatters.story}. */
  readonly story?: () => Narrator | undefined;
  /** Formats a local action. The text follows the node's name. Default: actions are not shown. */
  readonly action?: (action: unknown) => string | undefined;
  /** Whether a local action failed. Default: false. */
  readonly hasFailed?: (action: unknown) => boolean;
  /** Formats the expiry of a timer. The text follows the node's name. Default: the timer's name. */
  readonly timer?: (name: string) => string | undefined;
}

/** The maximum number of fields that are shown. */
const FIELDS_SHOWN = 8;

/** The maximum number of characters that are shown of one value. */
const VALUE_LENGTH = 80;

/** The formatters for an unknown protocol, which show the `kind` and the fields of any value. */
export const plainVocabulary: Vocabulary = {
  payload: formatData,
  note: (note) => `notes: ${formatData(note)}`,
};

/** Builds a vocabulary from a system's formatters. Data without a formatter is shown by its fields. */
export function vocabularyOf(formatters: ReportFormatters = {}): Vocabulary {
  return {
    payload: (payload) => withRunTimes(formatters.message?.(payload) ?? plainVocabulary.payload(payload)),
    request: (body) => formatters.request?.(body),
    isFault: (note) => formatters.isFault?.(note) === true,
    isLoss: (note) => formatters.isLoss?.(note) === true,
    isStorage: (note) => formatters.isStorage?.(note) === true,
    isNoticedLate: (violation) => formatters.isNoticedLate?.(violation) === true,
    isRoutine: (payload) => formatters.isRoutine?.(payload) === true,
    isAnswer: (payload) => formatters.isAnswer?.(payload) === true,
    note: (note) => withRunTimes(formatters.note?.(note) ?? plainVocabulary.note(note)),
    logLine: (note) => formatters.logLine?.(note),
    story: () => formatters.story?.(),
    action(action) {
      const did = formatters.action?.(action);
      return did === undefined ? undefined : withRunTimes(did);
    },
    hasFailed: (action) => formatters.hasFailed?.(action) === true,
    timer: (name) => formatters.timer?.(name),
  };
}

/** Formats any value: its `kind`, then its scalar fields, and its lists by their length. */
function formatData(data: unknown): string {
  if (Array.isArray(data)) return `${data.length} items`;
  if (typeof data !== 'object' || data === null) return isPlain(data) ? formatValue(data) : 'nothing';
  const { kind, ...rest } = data as Readonly<Record<string, unknown>>;
  const fields = Object.entries(rest).flatMap(([name, value]) => {
    if (Array.isArray(value)) return value.length > 0 ? [`${value.length} ${name}`] : [];
    return isPlain(value) ? [`${name} ${formatValue(value)}`] : [];
  });
  const shown = fields.length > FIELDS_SHOWN ? [...fields.slice(0, FIELDS_SHOWN), '…'] : fields;
  const details = shown.join(', ');
  if (typeof kind !== 'string') return details;
  return details === '' ? kind : `${kind} (${details})`;
}

function isPlain(value: unknown): value is string | number | boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}

function formatValue(value: unknown): string {
  const text = String(value);
  return text.length > VALUE_LENGTH ? `${text.slice(0, VALUE_LENGTH)}…` : text;
}
