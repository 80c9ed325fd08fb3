import { signatureOf } from '../../../sim/index.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import { count, formatCount } from '../../../sim/format/text/number-format.ts';
import type { CampaignSummary } from '../../campaign/campaign-summary.ts';
import type { CampaignFailure } from '../../campaign/failure-list.ts';
import { crossOf } from '../../checklist/checklist.ts';
import { runCommand } from '../../rerun.ts';
import type { Rerun } from '../../rerun.ts';
import type { ShrunkReport } from '../../run/shrunk-report.ts';
import { shrunkLine } from '../../terminal/shrunk-tables.ts';
import { acceptEntry } from '../../text/accepted-texts.ts';
import { violationTexts } from '../../text/violation-texts.ts';
import { escapeHtml } from '../html.ts';

const MAX_SEED_CELLS = 5_000;
const MAX_SEED_LINKS = 50;

/** Turns the path of a run's file into a URL relative to the page. */
type LinkTo = (path: string) => string;

interface FailureParts {
  readonly properties: readonly PropertyInfo[];
  readonly rerun: Rerun;
  readonly linkTo: LinkTo;
}

/** One card for each kind of failure, with links to the reports of its runs. */
export function failureCards(
  summary: CampaignSummary,
  { properties, rerun, linkTo }: FailureParts,
): string[] {
  return summary.kinds.flatMap(({ signature, property, failures: times }) => {
    const alike = summary.failures.filter(({ violation }) => signatureOf(violation) === signature);
    // All of a card is about one failure.
    const first = alike.find((failure) => failure.shrunk !== undefined) ?? alike[0];
    if (first === undefined) return [];
    const { seed, shrunk } = first;
    const { message, expected, seen } = violationTexts(first.violation);
    const links = alike.slice(0, MAX_SEED_LINKS).map((failure) => seedLink(failure, rerun, linkTo));
    const more = times > links.length ? [`and ${count(times - links.length)} more`] : [];
    const { title: crossed } = crossOf(first.violation, properties);
    const title = crossed === property ? property : `${crossed} › ${property}`;
    return [
      '<article>',
      `<h3>${escapeHtml(title)} <small>${formatCount(times, 'failure')}</small></h3>`,
      `<p>${escapeHtml(`Seed ${seed}: ${message}`)}</p>`,
      `<p>${escapeHtml(`Expected: ${expected}${seen === message ? '' : `. Actual: ${seen}`}`)}</p>`,
      `<p class="soft">${escapeHtml(summary.sentences.get(property) ?? '')}</p>`,
      ...(shrunk === undefined ? [] : [`<p class="soft">${shrunkLink(seed, shrunk, linkTo)}</p>`]),
      `<div class="links">${[...links, ...more].join(' ')}</div>`,
      `<code>${escapeHtml(runCommand(first.seed, rerun))}</code>`,
      ...(summary.accepted === null ? [] : [`<p><code>${escapeHtml(acceptEntry(signature))}</code></p>`]),
      '</article>',
    ];
  });
}

/** One cell for each seed, in order, with a legend. */
export function seedGrid({ seeds, failures, failed, accepted }: CampaignSummary, linkTo: LinkTo): string[] {
  const bySeed = new Map(failures.map((failure) => [Number(failure.seed), failure]));
  const shown = Math.min(seeds.done, MAX_SEED_CELLS);
  if (shown === 0) return [];
  const cells = Array.from({ length: shown }, (_, i) => {
    const seed = seeds.from + i;
    const failure = bySeed.get(seed);
    if (failure === undefined) return `<i title="${seed}"></i>`;
    const page = urlOf(failure, linkTo);
    const title = escapeHtml(`${seed}: ${failure.violation.property}`);
    return page === undefined
      ? `<i class="violated" title="${title}"></i>`
      : `<a class="violated" title="${title}" href="${escapeHtml(page)}"></a>`;
  });
  const legend = [
    `<span>${shown === seeds.done ? 'One cell per seed' : `One cell for each of the first ${count(shown)} seeds`}:</span>`,
    `<span class="held">${count(seeds.done - failed)} without a ${(accepted?.runs ?? 0) > 0 ? 'new failure' : 'violation'}</span>`,
    ...(failed === 0 ? [] : [`<span class="violated">${count(failed)} failed</span>`]),
  ];
  return [`<p class="legend">${legend.join(' ')}</p>`, `<div class="seeds">${cells.join('')}</div>`];
}

/** A seed leads to its run's page, or else to the command that writes that. */
function seedLink(failure: CampaignFailure, rerun: Rerun, linkTo: LinkTo): string {
  const page = urlOf(failure, linkTo);
  const seed = escapeHtml(`seed ${failure.seed}`);
  return page === undefined
    ? `<details><summary>${seed}</summary><code>${escapeHtml(runCommand(failure.seed, rerun))}</code></details>`
    : `<a href="${escapeHtml(page)}">${seed}</a>`;
}

/** Returns the URL of a seed's own run. Its page opens with the shrunk run, if it has one. */
function urlOf({ shrunk, files: { page } }: CampaignFailure, linkTo: LinkTo): string | undefined {
  return page === undefined ? undefined : `${linkTo(page)}${shrunk === undefined ? '' : '#run=found'}`;
}

function shrunkLink(seed: CampaignFailure['seed'], shrunk: ShrunkReport, linkTo: LinkTo): string {
  const text = escapeHtml(`seed ${seed}, ${shrunkLine(shrunk)}`);
  return shrunk.page === undefined ? text : `<a href="${escapeHtml(linkTo(shrunk.page))}">${text}</a>`;
}
