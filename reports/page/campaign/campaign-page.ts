import { isShare } from '../../../sim/index.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import { measureFormatOf } from '../../../sim/format/text/measure-name.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import { capitalize, count, formatCount, duration } from '../../../sim/format/text/number-format.ts';
import type { CampaignSummary } from '../../campaign/campaign-summary.ts';
import { STATUS_MARKS, checklistEntries } from '../../checklist/checklist-entries.ts';
import { formatInjected, formatPhases } from '../../checklist/injected.ts';
import { pageCommand, runCommand } from '../../rerun.ts';
import type { Rerun } from '../../rerun.ts';
import type { Seed } from '../../seed.ts';
import { campaignVerdictLine } from '../../terminal/campaign-report.ts';
import { campaignWarnings } from '../../terminal/attention-summary.ts';
import { campaignClientLines } from '../../terminal/campaign-summary.ts';
import { unwrapped } from '../../terminal/columns.ts';
import { exemptionLines } from '../../terminal/exemption-lines.ts';
import { plainPaint } from '../../terminal/paint.ts';
import { escapeHtml, pageOpening } from '../html.ts';
import { CAMPAIGN_STYLE } from './campaign-style.ts';
import { failureCards, seedGrid } from './failure-sections.ts';
import { limitCharts } from './limit-charts.ts';
import { collapsed, coverageTable, measureTables, propertyTable, table } from './tables.ts';
import { formatAbsent, formatAccepted } from '../../text/accepted-texts.ts';
import { formatExpectedService } from '../../text/expected-service.ts';
import { formatActivity, formatDurations, formatMissedFeatures } from '../../text/totals.ts';
import { campaignVerdict } from '../../verdict/campaign-verdict.ts';
import { OUTCOME_STATUS } from '../../verdict/outcome-status.ts';
import { formatBlocking } from '../../verdict/verdict-texts.ts';

/** A seed and how long its run took. */
export interface SlowSeed {
  readonly seed: Seed;
  readonly realMs: number;
  readonly events: number;
}

/** The data that a campaign's HTML report shows in addition to the summary. */
export interface CampaignPageParts {
  readonly properties: readonly PropertyInfo[];
  /** The slowest seeds, the slowest first. */
  readonly slowest: readonly SlowSeed[];
  /** The options that, together with a seed, repeat one of the runs. */
  readonly rerun: Rerun;
  /** Converts the path of a run's file to a URL relative to the page. */
  readonly linkTo: (path: string) => string;
}

/** The HTML report of a campaign. It needs no script, no server and no other file. */
export function campaignPage(summary: CampaignSummary, parts: CampaignPageParts): string {
  const { scenario, seeds } = summary;
  return [
    ...pageOpening(`${campaignVerdict(summary).outcome} · ${scenario}, ${formatCount(seeds.done, 'seed')}`),
    `<style>${CAMPAIGN_STYLE}</style>`,
    '<main>',
    ...header(summary),
    ...checklist(summary),
    ...section('Failures', failureCards(summary, parts)),
    ...section('Accepted failures', accepted(summary)),
    ...limitCharts(summary, parts.properties),
    ...section('What the runs did', counts(summary)),
    ...section('Seeds', seedGrid(summary, parts.linkTo)),
    ...section('Measures', measureTables(summary, parts.properties)),
    ...section('Warnings', warnings(summary)),
    ...section('Coverage', coverageTable(summary)),
    ...section('All properties', propertyTable(summary, parts.properties)),
    ...section('Seeds with the highest values', highestValues(summary, parts)),
    ...section('Seeds that took the longest to simulate', slowest(parts)),
    '</main>',
    '',
  ].join('\n');
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`<section><h2>${escapeHtml(title)}</h2>`, ...lines, '</section>'];
}

function accepted(summary: CampaignSummary): string[] {
  return [...formatAccepted(summary.accepted), ...formatAbsent(summary)].map(
    (text) => `<p>${escapeHtml(text)}</p>`,
  );
}

function warnings({ attention }: CampaignSummary): string[] {
  const all = campaignWarnings(attention).map(
    ({ what, details = [] }) =>
      `<p>${escapeHtml(what)} <span class="soft">${escapeHtml(details.join(' '))}</span></p>`,
  );
  return collapsed(formatCount(all.length, 'warning'), all);
}

function counts(summary: CampaignSummary): string[] {
  const { injected, seeds, totals } = summary;
  const durations = formatDurations(totals.activity, summary.measures, summary.seedsOfMax);
  const facts = {
    Features: formatMissedFeatures(totals.features),
    Time: injected && formatPhases(injected),
    Injected: injected === null || seeds.done === 0 ? null : formatInjected(injected, Infinity),
    Happened: formatActivity(totals.activity),
    Durations: durations.length === 0 ? null : durations.join('; '),
    Clients: unwrapped(campaignClientLines(summary, formatExpectedService)).join('; ') || null,
    Exempt: unwrapped(exemptionLines(summary.properties)).join('; ') || null,
  };
  return Object.entries(facts).flatMap(([name, text]) =>
    text === null
      ? []
      : [
          `<p><span class="soft">${name}:</span> ${name === 'Durations' ? withSeedLinks(text) : escapeHtml(text)}</p>`,
        ],
  );
}

function header(summary: CampaignSummary): string[] {
  const { hash, events, realMs } = summary;
  const [verdictLabel = '', ...rest] = campaignVerdictLine(summary, plainPaint).split('  ');
  const status = OUTCOME_STATUS[campaignVerdict(summary).outcome];
  const badge = `<strong class="${status}">${STATUS_MARKS[status]} ${escapeHtml(capitalize(verdictLabel.toLowerCase()))}</strong>`;
  return [
    `<p class="about">${badge} ${escapeHtml(`${count(events)} events in ${duration(realMs)}, hash ${hash}`)}</p>`,
    `<h1>${escapeHtml(rest.join('  '))}</h1>`,
    ...formatBlocking(campaignVerdict(summary)).map(
      (reason) => `<p class="not-exercised">${escapeHtml(reason)}</p>`,
    ),
  ];
}

function checklist(summary: CampaignSummary): string[] {
  const items = checklistEntries(summary.checklist).map(
    ({ status, title, text }) =>
      `<li><span class="${status}" role="img" aria-label="${status}">${STATUS_MARKS[status]}</span> <b>${escapeHtml(title)}</b> <span${status === 'violated' ? ' class="violated"' : ''}>${withSeedLinks(text)}</span></li>`,
  );
  return items.length === 0 ? [] : ['<ul class="checklist" aria-label="Properties">', ...items, '</ul>'];
}

/** Escapes a text, and links the seeds in which it says that a maximum occurred. */
function withSeedLinks(text: string): string {
  return escapeHtml(text).replace(/(?<=max in |\()seed (\d+)/g, '<a href="#seed-$1">$&</a>');
}

/** Lists each seed that has had the maximum of a measure, with those values and the command that writes its page. */
function highestValues({ measures, seedsOfMax }: CampaignSummary, { rerun }: CampaignPageParts): string[] {
  const seeds = groupBy(Object.entries(seedsOfMax), ([, seed]) => String(seed)).map((alike) => {
    const [[, seed]] = alike;
    const values = alike.flatMap(([name]) => {
      const [measure, { label, format }] = [measures[name], measureFormatOf(name)];
      return measure === undefined || isShare(measure) ? [] : [`${label}: ${format(measure.max)}`];
    });
    const command = pageCommand(seed, rerun) ?? runCommand(seed, rerun);
    return `<p id="seed-${Number(seed)}">${escapeHtml(`Seed ${seed}: ${values.join('; ')}`)}<br><code>${escapeHtml(command)}</code></p>`;
  });
  return collapsed(formatCount(seeds.length, 'seed'), seeds);
}

function slowest({ slowest: seeds, rerun }: CampaignPageParts): string[] {
  return table(
    ['seed', 'real time', 'events', 'command'],
    seeds.map(({ seed, realMs, events }) => [
      escapeHtml(String(seed)),
      escapeHtml(duration(realMs)),
      count(events),
      `<code>${escapeHtml(runCommand(seed, rerun))}</code>`,
    ]),
  );
}
