import { formatClaim } from '../verdict/verdict-texts.ts';
import { count, duration, formatCount } from '../../sim/format/text/number-format.ts';
import type { Finding } from '../../sim/index.ts';
import { clusterWarnings } from '../campaign/attention-tally.ts';
import type { AttentionSummary } from '../campaign/attention-tally.ts';
import { formatRecovery, outageFaultLines } from './client-lines.ts';
import { wrapHanging } from './columns.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

/** The maximum number of lines for warnings. `--verbose` shows all. */
const MAX_LINES = 8;

/** The minimum number of lines, so that at least one warning is named before "and more". */
const MIN_LINES = 2;

/**
 * Sorts a run's findings for a summary: first the worst observation, then the findings that have a hint for a
 * fix, then the rest.
 */
export function mostUsefulFirst(findings: readonly Finding[]): readonly Finding[] {
  // Findings without a hint are ordered by severity, so the first of them is the worst.
  const [first, ...others] = findings.filter(({ remedy: hint }) => hint === undefined);
  const repairs = findings.filter(({ remedy: hint }) => hint !== undefined);
  return [...(first === undefined ? [] : [first]), ...repairs, ...others];
}

/** Formats the warnings of a run in at most `room` lines. */
export function findingLines(findings: readonly Finding[], room = MAX_LINES): string[] {
  const entries = findings.map(({ text, reason, remedy: hint }) => ({
    what: text,
    details: [...(reason === undefined ? [] : [reason]), ...(hint === undefined ? [] : [`→ ${hint}`])],
  }));
  return fitEntries(entries, Math.max(MIN_LINES, Math.min(room, MAX_LINES)));
}

/** One warning. Its `details`, the reason and the hint, are shown if there is room. */
interface Entry {
  readonly what: string;
  readonly details?: readonly string[];
}

/** Formats a campaign's unserved requests, with an example seed. */
export function unservedLines({ unserved }: AttentionSummary): string[] {
  if (unserved === undefined) return [];
  const line = `${count(unserved.unserved)} of ${formatCount(unserved.asked, 'request')} not served in ${formatCount(unserved.runs, 'run')} (first: seed ${unserved.firstSeed})`;
  return wrapHanging(line, SUMMARY_WIDTH);
}

/** Formats a campaign's outages and slowest recovery, with example seeds. */
export function campaignOutageLines({ outages, recovery }: AttentionSummary): string[] {
  return [
    ...(outages === undefined
      ? []
      : [
          `outages in ${formatCount(outages.runs, 'run')}, longest ${duration(outages.longest.length / 1000)} (seed ${outages.seed})`,
          ...outageFaultLines(outages.longest, recovery),
        ]),
    ...(recovery === undefined ? [] : [`${formatRecovery(recovery)} (seed ${recovery.seed})`]),
  ].flatMap((line) => wrapHanging(line, SUMMARY_WIDTH));
}

/** Formats the warnings of a campaign, each with its count and an example seed. */
export function campaignAttentionLines(attention: AttentionSummary): string[] {
  return fitEntries(campaignWarnings(attention));
}

/** Describes all warnings of a campaign: its remarks, and then what the cluster has done, each by the number of their runs. */
export function campaignWarnings(attention: AttentionSummary): readonly Entry[] {
  return [
    ...byRuns(attention.remarks ?? []).map((each) => ({
      what: formatClaim(each),
      details: each.remedy ? [`→ ${each.remedy}`] : [],
    })),
    ...byRuns(clusterWarnings(attention)).map(({ text, times, firstSeed }) => ({
      what: `${count(times)} × ${text} (first: seed ${firstSeed})`,
    })),
  ];
}

function byRuns<T extends { readonly runs?: number }>(warnings: readonly T[]): T[] {
  return warnings.toSorted((a, b) => (b.runs ?? 1) - (a.runs ?? 1));
}

/** The further lines of a hint are code, which must stay in one piece to be copied. */
function detailLines(text: string): string[] {
  const [sentence = '', ...code] = text.split('\n');
  return [...wrapHanging(sentence, SUMMARY_WIDTH - 2), ...code.map((line) => `  ${line}`)];
}

/** Formats as many entries as fit into `maxLines`, and then adds as many of their details as still fit. */
function fitEntries(entries: readonly Entry[], maxLines = MAX_LINES): string[] {
  const titles = entries.map(({ what }) => wrapHanging(what, SUMMARY_WIDTH));
  const heightOf = (shown: number): number =>
    titles.slice(0, shown).flat().length + Number(shown < titles.length);
  let shown = titles.length;
  while (heightOf(shown) > maxLines) shown -= 1;
  if (shown === 0 && entries[0] !== undefined) {
    const begun = wrapHanging(entries[0].what, SUMMARY_WIDTH - 2).slice(0, maxLines - 1);
    return [...begun.slice(0, -1), `${begun.at(-1)} …`, 'and more, with --verbose'];
  }
  let room = maxLines - heightOf(shown);
  const lines = titles.slice(0, shown).flatMap((title, i) => {
    const details = (entries[i]?.details ?? []).flatMap(detailLines);
    if (details.length > room) return title;
    room -= details.length;
    return [...title, ...details.map((line) => `  ${line}`)];
  });
  return shown < titles.length
    ? [...lines, `and ${count(titles.length - shown)} more, with --verbose`]
    : lines;
}
