import type { Paint } from '../../../reports/index.ts';
import { columns } from '../../../reports/terminal/columns.ts';
import { count, formatCount } from '../../../sim/format/text/number-format.ts';
import type { BadWindow, Operation, Scalar } from '../../../sim/index.ts';
import type { HistoryInput } from './history-models.ts';

/**
 * The maximum number of operations that are shown from the non-linearizable part of a history. If it has
 * more, the last ones are shown.
 */
const MAX_SHOWN = 60;

/** One operation in the non-linearizable part of a history, as `--json` prints it. Lines count from 1. */
interface WindowOperation {
  readonly process: string | number;
  readonly f: string;
  readonly key?: string | number;
  /** The value that was written, compared or read. Null for a read with an unknown response. */
  readonly value: Scalar | readonly [Scalar, Scalar];
  /** Whether a completed compare-and-set matched. */
  readonly result?: boolean;
  /** `ok`, or `info` if the outcome was not known by the end of the window. */
  readonly type: 'ok' | 'info';
  readonly invoked: number;
  readonly answered?: number;
  /** Set on the operation whose response no order explains. */
  readonly culprit?: true;
}

/**
 * Converts a non-linearizable window to JSON output. `lines` has the line number of each event of the
 * history.
 */
export function windowDocument(
  { operations, culprit }: BadWindow<HistoryInput, Scalar>,
  lines: readonly number[],
): WindowOperation[] {
  return operations.map((operation) => ({
    ...operationDocument(operation, lines),
    ...(operation === culprit ? { culprit: true as const } : {}),
  }));
}

/** Converts one operation likewise. */
export function operationDocument(
  operation: Operation<HistoryInput, Scalar>,
  lines: readonly number[],
): WindowOperation {
  const { process, input, output, invokedAt, answeredAt } = operation;
  return {
    process,
    f: input.kind === 'compare-and-set' ? 'cas' : input.kind,
    ...(input.key === undefined ? {} : { key: input.key }),
    value: valueOf(operation),
    ...(input.kind === 'compare-and-set' && output !== undefined ? { result: output === true } : {}),
    type: output === undefined ? 'info' : 'ok',
    invoked: lines[invokedAt] ?? 0,
    ...(answeredAt === undefined ? {} : { answered: lines[answeredAt] ?? 0 }),
  };
}

/** Says that an operation which is recorded as failed would explain the window. */
export function failedWriteReport(write: WindowOperation): string[] {
  const lines = `lines ${count(write.invoked)} and ${count(write.answered ?? 0)}`;
  return [
    `The ${formatRequests(write)} of process ${write.process} (${lines}) has failed, but would explain this response if it had taken effect.`,
    'If its client cannot know the outcome, as after a timeout, record info in place of fail.',
    '',
  ];
}

/** Formats a non-linearizable window as a table for the terminal. */
export function windowReport(
  window: readonly WindowOperation[],
  {
    fromStart,
    mayBeSmaller,
    initial,
  }: Pick<BadWindow<HistoryInput, Scalar>, 'fromStart' | 'mayBeSmaller'> & { readonly initial: Scalar },
  file: string,
  paint: Paint,
): string[] {
  const culprit = window.find((operation) => operation.culprit === true);
  const key = culprit?.key === undefined ? '' : ` of key ${JSON.stringify(culprit.key)}`;
  const hidden = Math.max(0, window.length - MAX_SHOWN);
  const rows = window.slice(hidden).map((operation) => {
    const row = [
      String(operation.process),
      formatRequests(operation),
      formatResponse(operation),
      count(operation.invoked),
      operation.answered === undefined ? '–' : count(operation.answered),
      operation.culprit === true ? 'no order explains this response' : '',
    ];
    return operation.culprit === true ? row.map((text) => ({ text, paint: paint.red })) : row;
  });
  const layout = [
    { title: 'Process', align: 'left' as const },
    { title: 'Request', align: 'left' as const },
    { title: 'Response', align: 'left' as const },
    { title: 'From line', align: 'right' as const },
    { title: 'To line', align: 'right' as const },
    { title: '', align: 'left' as const },
  ];
  const title = mayBeSmaller === true ? 'A window' : 'The smallest window';
  const beginning = initial === null || initial === '' ? 'nothing' : JSON.stringify(initial);
  return [
    `${title}${key} that no order explains, ${fromStart ? `starting with ${beginning}` : 'for any earlier state'}:`,
    '',
    ...(hidden > 0 ? [`  ${formatCount(hidden, 'operation')} before these, not shown; --json has all`] : []),
    ...columns(layout, rows, paint.dim),
    '',
    `Each may have taken effect at any moment between its two lines of ${file}; one without a response by then, at any`,
    'moment after its first line, or never.',
    ...(mayBeSmaller === true
      ? ['', 'The search reached its step limit: there may be a smaller window, or one that ends earlier.']
      : []),
  ];
}

function formatRequests({ f, value }: WindowOperation): string {
  if (f === 'read' || f === 'get') return f;
  return Array.isArray(value) ? `${f} ${value.map(formatScalar).join(' → ')}` : `${f} ${formatScalar(value)}`;
}

function formatResponse({ f, value, result, type }: WindowOperation): string {
  if (type === 'info') return 'unknown';
  if (result !== undefined) return result ? 'matched' : 'did not match';
  return f === 'read' || f === 'get' ? formatScalar(value) : 'done';
}

function formatScalar(value: unknown): string {
  return value === null ? 'none' : JSON.stringify(value);
}

function valueOf({ input, output }: Operation<HistoryInput, Scalar>): WindowOperation['value'] {
  switch (input.kind) {
    case 'read':
    case 'get':
      return output ?? null;
    case 'write':
    case 'put':
    case 'append':
      return input.value;
    case 'compare-and-set':
      return [input.from, input.to];
  }
}
