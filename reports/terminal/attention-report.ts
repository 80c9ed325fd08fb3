import type { AttentionSummary } from '../campaign/attention-tally.ts';
import type { FindingSection } from '../../sim/index.ts';
import type { RunReport } from '../run/run-report.ts';
import { columns, wrapped } from './columns.ts';
import type { Cell, Column } from './columns.ts';
import type { Paint } from './paint.ts';
import { count, formatCount, duration } from '../../sim/format/text/number-format.ts';

/** The maximum number of entries shown per list. Some runs have many requests refused on purpose. */
const SHOWN = 6;

/** The maximum width of an entry's text, so that no line exceeds 80 characters. */
const WIDTH = 62;

const LAYOUT: readonly Column[] = [
  { title: '', align: 'left' },
  { title: '', align: 'left' },
];

/** Returns the line below the verdict that announces the run's warnings, or no line if there are none. */
export function attentionLine(report: RunReport, paint: Paint): string[] {
  const parts = sectionsOf(report).map(({ inShort }) => inShort);
  return parts.length === 0 ? [] : [paint.yellow(`Needs attention (see the end): ${parts.join(', ')}`)];
}

/** Formats the warnings of a run, each with its reason and hint. */
export function attentionReport(report: RunReport, paint: Paint): string[] {
  const sections = sectionsOf(report);
  if (sections.length === 0) return [];
  return [
    '',
    paint.bold(paint.yellow('Needs attention')),
    ...sections.flatMap((section) => sectionLines(section, paint)),
  ];
}

function sectionsOf({ account, findings = [] }: RunReport): readonly FindingSection[] {
  if (account !== undefined) return account().sections;
  if (findings.length === 0) return [];
  const title = 'Other operator-visible findings';
  const inShort = formatCount(findings.length, 'remark');
  return [{ title, inShort, entries: findings.map((finding) => ['', finding]) }];
}

function sectionLines({ title, entries }: FindingSection, paint: Paint): string[] {
  const more = entries.length - SHOWN;
  const rows = entries
    .slice(0, SHOWN)
    .flatMap(([label, { text, reason = '', remedy: hint = '' }]): Cell[][] => {
      const found = [text, reason].filter(Boolean).flatMap((each) => wrapped(each, WIDTH));
      const advice = hint === '' ? [] : wrapped(hint, WIDTH - 2);
      const lines = [...found, ...advice.map((line, i) => `${i === 0 ? '→' : ' '} ${line}`)];
      return lines.map((line, i) => [i === 0 ? { text: label, paint: paint.dim } : '', line]);
    });
  return [
    `  ${paint.bold(title)}`,
    ...columns(LAYOUT, rows, paint.dim),
    ...(more > 0 ? [`  and ${count(more)} more, which --json lists`] : []),
  ];
}

/**
 * Formats the warnings of a campaign as a table by kind. The report of the first seed has the reasons and
 * hints.
 */
export function attentionTable(
  { refused, nonMembers, unserved, outages }: AttentionSummary,
  paint: Paint,
): string[] {
  const served = [
    ...(outages === undefined
      ? []
      : [
          [
            `none served for up to ${duration(outages.longest.length / 1000)}`,
            '',
            count(outages.runs),
            String(outages.seed),
          ],
        ]),
    ...(unserved === undefined
      ? []
      : [
          [
            'client requests not served',
            count(unserved.unserved),
            count(unserved.runs),
            String(unserved.firstSeed),
          ],
        ]),
  ];
  const rows = [
    ...served,
    ...refused.map(({ verb, code, times, runs, firstSeed }): Cell[] => {
      return [`${verb}: ${code}`, count(times), count(runs), String(firstSeed)];
    }),
    ...nonMembers.map(({ status, nodes, runs, firstSeed }): Cell[] => {
      const what = status === 'removed' ? 'removed, but still runs' : 'runs, but has never joined';
      return [what, count(nodes), count(runs), String(firstSeed)];
    }),
  ];
  if (rows.length === 0) return [];
  const layout: Column[] = [
    { title: 'Refused operator requests, nodes outside the cluster', align: 'left' },
    { title: 'Times', align: 'right' },
    { title: 'Runs', align: 'right' },
    { title: 'First seed', align: 'right' },
  ];
  const shown = [
    ...rows.slice(0, served.length + Math.min(SHOWN, refused.length)),
    ...rows.slice(served.length + refused.length),
  ];
  const more = rows.length - shown.length;
  return [
    '',
    ...columns(layout, shown, paint.bold),
    ...(more > 0 ? [`  and ${formatCount(more, 'more kind')} of refusals; --json lists all`] : []),
  ];
}

/** The findings of a campaign, one of each kind, with the hint that goes with it. */
export function remarkList({ remarks = [] }: AttentionSummary, paint: Paint): string[] {
  if (remarks.length === 0) return [];
  const entries = remarks.map(
    (remark) => [`${formatCount(remark.runs ?? 1, 'run')}, e.g. seed ${remark.firstSeed}`, remark] as const,
  );
  return ['', ...sectionLines({ title: 'Findings', inShort: '', entries }, paint)];
}
