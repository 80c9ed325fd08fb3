import { isShare } from '../../../sim/index.ts';
import type { Cell, Column, Measure, Paint, ReportLayout } from '../../../sim/index.ts';
import type {
  AuditedChange,
  EntryVerdict,
  Excerpt,
  ListedRow,
  ListMoment,
  LoggedLine,
  ObservedList,
  OperatorView,
  SeenEpisode,
} from './operator-view.ts';
import { formatMeasure } from '../../../sim/format/text/measure-name.ts';
import {
  count,
  formatCount,
  duration,
  durationOfMicros,
  exactPercentage,
  moment,
  percentage,
} from '../../../sim/format/text/number-format.ts';

/**
 * Formats what operators would have seen: controller lists, warnings, the audit trail, episodes, and the
 * measures against their bounds.
 */
export function operatorReport(
  view: OperatorView,
  measures: Readonly<Record<string, Measure>>,
  layout: ReportLayout,
): string[] {
  const { paint } = layout;
  return [
    '',
    paint.bold('What an operator would have seen'),
    ...view.moments.flatMap((each) => momentLines(each, layout)),
    ...warningLines(view.warnings, paint),
    ...episodeLines(view.episodes, layout),
    ...auditLines(view, layout),
    ...eventLines(view, layout),
    ...boundLines(view, measures, layout),
  ];
}

/** The maximum line width of a snapshot's title. */
const TITLE_WIDTH = 96;

/** The maximum number of lists that are shown for one snapshot. */
const LISTS_SHOWN = 4;

/** The columns of a controller list: OpenZiti's, followed by Lockstep's own. */
const LIST: readonly Column[] = [
  ...['ID', 'Name', 'Last Connected', 'IsOnline', 'Preferred Leader'],
  ...['Role', 'Local', 'Cluster'],
].map((title) => ({ title, align: 'left' }));

function momentLines(seen: ListMoment, text: ReportLayout): string[] {
  const { paint, wrapped } = text;
  const { at, title, lists } = seen;
  const shown = lists.slice(0, LISTS_SHOWN);
  const more = lists.length - shown.length;
  const summary = wrapped(`${title}; ${accuracySummary(seen)}`, TITLE_WIDTH).map((line) => `  ${line}`);
  const lines = ['', `  ${paint.bold(`list controllers at ${moment(at)}`)}`, ...summary];
  for (const list of shown) lines.push(...listLines(list, text));
  if (more > 0) lines.push(`  and ${formatCount(more, 'other list')}`);
  return lines;
}

/** Summarizes how many list entries are correct. Unchecked entries count as neither correct nor wrong. */
function accuracySummary({ wrong, unjudged, lists }: ListMoment): string {
  const all = lists.reduce((sum, { observers, rows }) => sum + observers.length * rows.length, 0);
  if (all === 0) return 'no running controller lists any other';
  if (unjudged === all) return 'no entry can be checked (marked with ?)';
  const open =
    unjudged === 0 ? '' : `${formatCount(unjudged, 'entry', 'entries')} not checked (marked with ?)`;
  const mistaken = wrong === 0 ? '' : `${formatCount(wrong, 'entry', 'entries')} wrong (marked with !)`;
  if (open === '') return mistaken === '' ? 'every entry is correct' : mistaken;
  return mistaken === '' ? `${open}, every other is correct` : `${mistaken}, ${open}`;
}

function listLines({ observers, rows }: ObservedList, { paint, columns }: ReportLayout): string[] {
  const cells = rows.map((row) => rowCells(row, paint));
  return [`  ${paint.dim(`as seen from ${observers.join(', ')}`)}`, ...columns(LIST, cells, paint.dim)];
}

/** Formats one row of a list. A simulated controller's name is its id. */
function rowCells(row: ListedRow, paint: Paint): Cell[] {
  const { id, lastConnected, online, isPreferredLeader, role, local, cluster, verdict } = row;
  const since = lastConnected < 0 ? 'never' : moment(lastConnected);
  const isOnline = statusCell(String(online), online, verdict, paint);
  return [id, id, since, isOnline, String(isPreferredLeader), role, statusLabel(local), statusLabel(cluster)];
}

function statusCell(text: string, online: boolean, verdict: EntryVerdict, paint: Paint): Cell {
  switch (verdict) {
    case 'right':
      return { text, paint: online ? paint.green : paint.yellow };
    case 'wrong':
      return { text: `${text} !`, paint: paint.red };
    case 'unjudged':
      return { text: `${text} ?`, paint: paint.dim };
  }
}

function statusLabel(online: boolean): string {
  return online ? 'online' : 'offline';
}

function warningLines({ shown, total }: Excerpt<LoggedLine>, paint: Paint): string[] {
  if (total === 0) return ['', `  ${paint.bold('Warnings')}: none`];
  return [
    '',
    `  ${paint.bold('Warnings')}${restOf(shown.length, total)}`,
    // The lines match OpenZiti's exactly, so they are not wrapped.
    ...shown.flatMap(({ at, node, line }) => [`  ${paint.dim(`${node}, at ${moment(at)}`)}`, `    ${line}`]),
  ];
}

function episodeLines({ shown, total }: Excerpt<SeenEpisode>, { paint, columns }: ReportLayout): string[] {
  if (total === 0) return [];
  const layout = ['Node', 'Ended at', 'Length', 'Level'].map((title): Column => ({ title, align: 'left' }));
  const rows = shown.map((episode): Cell[] => [
    episode.node,
    endOf(episode, paint),
    durationOfMicros(episode.length),
    episode.level === 'none' ? '–' : episode.level.toUpperCase(),
  ]);
  const ongoing = shown.some(({ ending }) => ending === 'ongoing');
  const order = ongoing ? 'ongoing ones first, then the longest' : 'the longest first';
  return [
    '',
    `  ${paint.bold('Leaderless episodes')}, ${order}${restOf(shown.length, total)}`,
    ...columns(layout, rows, paint.dim),
  ];
}

function endOf({ ending, at }: SeenEpisode, paint: Paint): Cell {
  switch (ending) {
    case 'ongoing':
      return { text: 'ongoing', paint: paint.red };
    case 'leader-known':
      return moment(at);
    case 'stopped':
      return `${moment(at)} (node stopped)`;
    case 'removed':
      return `${moment(at)} (node removed)`;
  }
}

const AUDIT: readonly Column[] = [
  { title: 'No.', align: 'right' },
  { title: 'Time', align: 'left' },
  { title: 'Controller', align: 'left' },
  { title: 'From', align: 'left' },
  { title: 'To', align: 'left' },
  { title: 'Cause', align: 'left' },
  { title: 'Evidence', align: 'right' },
];

function auditLines({ audit, causes }: OperatorView, { paint, columns }: ReportLayout): string[] {
  if (audit.total === 0) return ['', `  ${paint.bold('Audit trail')}: no status was changed`];
  const rows = audit.shown.map((change: AuditedChange): Cell[] => [
    count(change.number),
    { text: moment(change.at), paint: paint.dim },
    change.node,
    change.before,
    change.after,
    change.cause,
    change.evidenceAge < 0 ? 'none' : `${durationOfMicros(change.evidenceAge)} old`,
  ]);
  const by = Object.keys(causes)
    .sort()
    .map((cause) => `${cause} ${count(causes[cause] ?? 0)}`);
  return [
    '',
    `  ${paint.bold('Audit trail')}: ${formatCount(audit.total, 'change')} (${by.join(', ')})${restOf(audit.shown.length, audit.total)}`,
    ...columns(AUDIT, rows, paint.dim),
  ];
}

function restOf(shown: number, total: number): string {
  return shown === total ? '' : `; ${count(shown)} of ${count(total)} shown`;
}

function eventLines({ events }: OperatorView, { paint, columns }: ReportLayout): string[] {
  const types = Object.keys(events).sort();
  if (types.length === 0) return [];
  const layout: Column[] = [{ title: '', align: 'left', maxWidth: 96 }];
  const summary = types.map((type) => `${type} ${count(events[type] ?? 0)}`).join(', ');
  return [
    '',
    `  ${paint.bold('Cluster events')}, as all controllers have reported them`,
    ...columns(layout, [[summary]], paint.dim),
  ];
}

const BOUNDS: readonly Column[] = [
  { title: 'Measured', align: 'left' },
  { title: 'n', align: 'right' },
  { title: 'p50', align: 'right' },
  { title: 'p99', align: 'right' },
  { title: 'max', align: 'right' },
  { title: 'bound', align: 'right' },
  { title: '', align: 'left' },
];

/** Formats each recorded measure against its guaranteed bound. */
function boundLines(
  { bounds }: OperatorView,
  measures: Readonly<Record<string, Measure>>,
  { paint, columns }: ReportLayout,
): string[] {
  const rows: Cell[][] = [];
  for (const { measure: name, bound } of bounds) {
    const measure = measures[name];
    if (measure === undefined) continue;
    const label = formatMeasure(name);
    if (isShare(measure)) {
      const { n, right, share } = measure;
      const verdict = verdictCell(bound, bound !== null && share >= bound, paint);
      const lowerBound = bound === null ? '' : `≥ ${percentage(bound)}`;
      rows.push([label, count(n), '', '', exactPercentage(right, n), lowerBound, verdict]);
    } else {
      const { n, p50, p99, max } = measure;
      const verdict = verdictCell(bound, bound !== null && max <= bound, paint);
      const upperBound = bound === null ? '' : `≤ ${duration(bound)}`;
      rows.push([label, count(n), duration(p50), duration(p99), duration(max), upperBound, verdict]);
    }
  }
  if (rows.length === 0) return [];
  return ['', `  ${paint.bold('Compared with the guarantees')}`, ...columns(BOUNDS, rows, paint.dim)];
}

function verdictCell(bound: number | null, holds: boolean, paint: Paint): Cell {
  if (bound === null) return { text: 'reported only', paint: paint.dim };
  return holds ? { text: 'held', paint: paint.green } : { text: 'MISSED', paint: paint.red };
}
