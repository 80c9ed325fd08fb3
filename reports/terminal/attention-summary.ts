import type { AttentionSummary } from '../campaign/attention-tally.ts';
import type { Finding } from '../../sim/index.ts';
import { hanging } from './columns.ts';
import { count, formatCount, duration } from '../../sim/format/text/number-format.ts';
import { outcomeOf } from '../../sim/format/text/outcome.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';
import { outageFaultLines } from './client-lines.ts';

/** Most lines. `--verbose` has all. */
const LINES = 8;

/** That there is more says nothing if nothing is named. */
const MIN_COUNT = 2;

/** What is found of a run in the order in which it is useful. */
export function mostUsefulFirst(findings: readonly Finding[]): readonly Finding[] {
  // What can be repaired comes before what was only observed, but for the first of that, which is the worst.
  const [first, ...others] = findings.filter(({ remedy: hint }) => hint === undefined);
  const repairs = findings.filter(({ remedy: hint }) => hint !== undefined);
  return [...(first === undefined ? [] : [first]), ...repairs, ...others];
}

/** What needs attention in a run, in as many lines as there is `room` for. */
export function findingLines(findings: readonly Finding[], room = LINES): string[] {
  const entries = findings.map(({ text, reason, remedy: hint }) => ({
    what: text,
    details: [...(reason === undefined ? [] : [reason]), ...(hint === undefined ? [] : [`→ ${hint}`])],
  }));
  return fitted(entries, Math.max(MIN_COUNT, Math.min(room, LINES)));
}

/** Something that needs attention; the reason and the remedy follow if there is space. */
interface Entry {
  readonly what: string;
  readonly details?: readonly string[];
}

/** What clients of a campaign did not get, and where that was worst. */
export function campaignClientLines({ unserved, outages }: AttentionSummary): string[] {
  return [
    ...(unserved === undefined
      ? []
      : [
          `${count(unserved.unserved)} of ${formatCount(unserved.asked, 'request')} not served in ${formatCount(unserved.runs, 'run')} (first: seed ${unserved.firstSeed})`,
        ]),
    ...(outages === undefined
      ? []
      : [
          `outages in ${formatCount(outages.runs, 'run')}, longest ${duration(outages.longest.length / 1000)} (seed ${outages.seed})`,
          ...outageFaultLines(outages.longest),
        ]),
  ].flatMap((line) => hanging(line, SUMMARY_WIDTH));
}

/** What needs attention in a campaign: how often, and where it was seen first. */
export function campaignAttentionLines({ refused, nonMembers, remarks = [] }: AttentionSummary): string[] {
  const texts = [
    ...remarks.map(({ text, runs, firstSeed, remedy: hint }) => {
      const what = `${text} (${runs > 1 ? `${formatCount(runs, 'run')}, e.g. ` : ''}seed ${firstSeed})`;
      return hint === undefined ? what : { what, details: [`→ ${hint}`] };
    }),
    ...nonMembers.map(({ status, nodes, firstSeed }) => {
      const what = status === 'removed' ? 'was removed, but runs' : 'runs, but has never joined';
      return `${count(nodes)} × a node ${what} (first: seed ${firstSeed})`;
    }),
    ...refused.map(({ verb, code, times, firstSeed }) => {
      return `${count(times)} × ${verb} ${outcomeOf(code)}: ${code} (first: seed ${firstSeed})`;
    }),
  ];
  return fitted(texts.map((entry) => (typeof entry === 'string' ? { what: entry } : entry)));
}

/** As many entries as fit, and then as many details. */
function fitted(entries: readonly Entry[], most = LINES): string[] {
  const titles = entries.map(({ what }) => hanging(what, SUMMARY_WIDTH));
  const heightOf = (shown: number): number => {
    return titles.slice(0, shown).flat().length + (shown < titles.length ? 1 : 0);
  };
  let shown = titles.length;
  while (heightOf(shown) > most) shown -= 1;
  if (shown === 0 && entries[0] !== undefined) {
    const begun = hanging(entries[0].what, SUMMARY_WIDTH - 2).slice(0, most - 1);
    return [...begun.slice(0, -1), `${begun.at(-1)} …`, 'and more, with --verbose'];
  }
  let room = most - heightOf(shown);
  const lines = titles.slice(0, shown).flatMap((title, i) => {
    const details = (entries[i]?.details ?? []).flatMap((text) => hanging(text, SUMMARY_WIDTH - 2));
    if (details.length > room) return title;
    room -= details.length;
    return [...title, ...details.map((line) => `  ${line}`)];
  });
  return shown < titles.length
    ? [...lines, `and ${count(titles.length - shown)} more, with --verbose`]
    : lines;
}
