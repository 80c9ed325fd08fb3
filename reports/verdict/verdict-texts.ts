import { count, formatCount } from '../../sim/format/text/number-format.ts';
import { seedText } from '../seed.ts';
import type { Paint } from '../terminal/paint.ts';
import type { Claim, Outcome, Verdict } from './verdict.ts';
import { violationTexts } from '../text/violation-texts.ts';

/** The max number of undecided claims that a summary describes. */
const MAX_DESCRIBED = 3;

/** Formats an outcome in its colour, by default as its name in capitals. */
export function outcomeLabel(outcome: Outcome, paint: Paint, text = outcome.toUpperCase()): string {
  if (outcome === 'passed') return paint.green(text);
  return outcome === 'violated' ? paint.red(text) : paint.yellow(text);
}

/** Describes each undecided claim with its count and one example, followed by the options that would decide them. */
export function formatUndecided({ undecided }: Verdict): readonly string[] {
  const described = undecided.slice(0, MAX_DESCRIBED);
  const more = undecided.length - described.length;
  return [
    ...described.map((claim) => `${claim.id}${formatExample(claim)}`),
    ...(more > 0 ? [`and ${count(more)} more`] : []),
    ...new Set(described.flatMap(({ example }) => example?.remedy ?? [])),
  ];
}

function formatExample({ undecided, example }: Claim): string {
  const runs = ` in ${formatCount(undecided, 'run')}`;
  if (example === undefined) return runs;
  const { seed } = example;
  const reason = violationTexts({ message: example.reason, expected: '', seen: '' }).message;
  if (seed === undefined) return `${undecided === 1 ? '' : runs}, ${reason}`;
  return `${runs} (${undecided === 1 ? '' : 'first: '}seed ${seedText(seed)}), ${reason}`;
}
