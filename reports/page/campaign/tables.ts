import { isShare } from '../../../sim/index.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import { RESPONSE_MEASURE_PREFIX, measureFormatOf } from '../../../sim/format/text/measure-name.ts';
import { capitalize, count, formatCount, exactPercentage } from '../../../sim/format/text/number-format.ts';
import { formatStates, statesSeenIn } from '../../campaign/campaign-coverage.ts';
import type { CampaignSummary } from '../../campaign/campaign-summary.ts';
import { STATUS_MARKS } from '../../checklist/checklist-entries.ts';
import { escapeHtml } from '../html.ts';
import { isUndecided } from '../../checklist/checklist.ts';

const PERCENT_SCALE = '<div class="scale"><span>0 %</span><span>50 %</span><span>100 %</span></div>';

/**
 * Returns the lines of an HTML table, or none if it has no rows. Titles and cells must already be escaped.
 */
export function table(titles: readonly string[], rows: readonly (readonly string[])[], kind = ''): string[] {
  if (rows.length === 0) return [];
  const head = titles.map((title) => `<th scope="col">${title}</th>`).join('');
  return [
    `<div class="scrolls"><table class="${kind}"><thead><tr>${head}</tr></thead><tbody>`,
    ...rows.map((cells) => `<tr>${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`),
    '</tbody></table></div>',
  ];
}

/** The description of a measure, if a property has one. */
export function descriptionOf(measure: string, properties: readonly PropertyInfo[]): string | undefined {
  return new Map(properties.flatMap((info) => Object.entries(info.measureDescriptions ?? {}))).get(measure);
}

/** All measures: those that an exercised property limits, the responses by status, and the others, collapsed. */
export function measureTables(summary: CampaignSummary, properties: readonly PropertyInfo[]): string[] {
  const exercised = new Set(summary.properties.filter(({ runs }) => runs > 0).map(({ id }) => id));
  const limits = new Map(
    properties.flatMap(({ id, bounds }) => (exercised.has(id) ? Object.entries(bounds ?? {}) : [])),
  );
  // The settings can replace a property's own bound.
  for (const { measure = '', limit } of summary.checklist.rows)
    if (limit !== undefined && limits.has(measure)) limits.set(measure, limit);
  const [limited, unlimited, shares]: [string[][], string[][], string[][]] = [[], [], []];
  const responses: string[][] = [];
  for (const [name, measure] of Object.entries(summary.measures)) {
    if (isShare(measure) && name.startsWith(RESPONSE_MEASURE_PREFIX)) {
      responses.push([escapeHtml(name.slice(RESPONSE_MEASURE_PREFIX.length)), count(measure.n)]);
      continue;
    }
    const description = descriptionOf(name, properties);
    const { label, format } = measureFormatOf(name);
    const explained = description === undefined ? '' : `<small>${escapeHtml(description)}</small>`;
    const title = `${escapeHtml(capitalize(label))} <code>${escapeHtml(name)}</code>${explained}`;
    if (isShare(measure)) {
      const { n, right } = measure;
      shares.push([title, count(n), count(n - right), exactPercentage(right, n)]);
      continue;
    }
    const { n, min, p50, p99, max } = measure;
    const row = [title, count(n), ...[min, p50, p99, max].map((value) => escapeHtml(format(value)))];
    const limit = limits.get(name);
    if (limit === undefined) unlimited.push(row);
    else
      limited.push([
        ...row,
        `<b class="${max > limit ? 'violated' : 'held'}">${escapeHtml(format(limit))}</b>`,
      ]);
  }
  const titles = ['measure', 'samples', 'min', 'p50', 'p99', 'max'];
  return [
    ...table([...titles, 'limit'], limited, 'numbers'),
    ...table(['response', 'requests'], responses, 'numbers'),
    ...collapsed(`${formatCount(unlimited.length + shares.length, 'measure')} without a limit`, [
      ...table(titles, unlimited, 'numbers'),
      ...table(['share', 'samples', 'false', 'true'], shares, 'numbers'),
    ]),
  ];
}

/** The states that a campaign should reach, the rarest first, in a collapsed table. */
export function coverageTable({ properties, sentences, seeds }: CampaignSummary): string[] {
  const states = properties.filter(({ kind }) => kind === 'sometimes').toSorted((a, b) => a.runs - b.runs);
  const rows = states.map(({ id, runs }) => [
    `<span title="${escapeHtml(sentences.get(id) ?? '')}">${escapeHtml(id)}</span>`,
    runs === 0 ? '<span class="not-exercised">none</span>' : `${count(runs)} of ${count(seeds.done)}`,
    `<div class="share"><i style="width:${((100 * runs) / Math.max(1, seeds.done)).toFixed(1)}%"></i></div>`,
  ]);
  return collapsed(
    formatStates(statesSeenIn(properties)),
    table(['state', 'runs', PERCENT_SCALE], rows, 'coverage'),
  );
}

/** Every property with its description, in a collapsed table: violated ones first, then by headline. */
export function propertyTable({ properties }: CampaignSummary, infos: readonly PropertyInfo[]): string[] {
  const known = new Map(infos.map((info) => [info.id, info]));
  const checked = properties
    .filter(({ kind }) => kind !== 'sometimes')
    .map((result) => ({
      ...known.get(result.id),
      ...result,
      status: result.status !== 'violated' && isUndecided(result) ? ('undecided' as const) : result.status,
    }));
  const rank = ({ status, headline }: (typeof checked)[number]): number =>
    status === 'violated' ? -1 : (headline?.position ?? infos.length);
  const rows = checked
    .toSorted((a, b) => rank(a) - rank(b))
    .map(({ id, status, headline, sentence = '', exercised, runs }) => [
      `<span class="${status}" role="img" aria-label="${status}">${STATUS_MARKS[status]}</span> ${escapeHtml(headline === undefined ? id : `${headline.title} › ${id}`)}<small>${escapeHtml(sentence)}</small>`,
      count(exercised),
      count(runs),
    ]);
  return collapsed(
    formatCount(rows.length, 'property', 'properties'),
    table(['property', 'checks', 'runs'], rows, 'numbers'),
  );
}

/** Returns lines that the reader can unfold, or none if there are none. */
export function collapsed(summary: string, lines: readonly string[]): string[] {
  return lines.length === 0
    ? []
    : [`<details><summary>${escapeHtml(summary)}</summary>`, ...lines, '</details>'];
}
