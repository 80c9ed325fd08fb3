import { count, formatCount } from '../../sim/format/text/number-format.ts';
import { seedText } from '../seed.ts';
import type { Paint } from '../terminal/paint.ts';
import type { Claim, Outcome, Verdict } from './verdict.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { formatPrecondition } from './precondition.ts';
import type { Finding, PropertyInfo } from '../../sim/index.ts';
import {
  FAULTS_WITHOUT_EFFECT,
  SKIPPED_STEPS,
  UNDECIDED,
  UNUSED_CONFIGURATION,
} from '../../sim/runs/results/finding.ts';
import { STATED_FAULT } from '../../sim/checks/property/obligations.ts';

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

/** Names the required properties that no run has exercised, with what they need, unless a violation has kept the runs from it. */
export function formatUnexercised(
  { lacksEvidence, unproven }: Verdict,
  properties: readonly PropertyInfo[],
): readonly string[] {
  const ids = unproven.filter(({ undecided }) => undecided === 0).map(({ id }) => id);
  if (!lacksEvidence || ids.length === 0) return [];
  const more = ids.length > MAX_DESCRIBED ? ` and ${count(ids.length - MAX_DESCRIBED)} more` : '';
  const named = ids.slice(0, MAX_DESCRIBED);
  return [
    `required, but never exercised: ${named.join(', ')}${more}`,
    ...properties
      .filter(({ id }) => named.includes(id))
      .map((info) => `${info.id}: ${formatPrecondition(info)}`),
  ];
}

/** Removes the findings that would repeat a claim of the verdict. `--json` keeps them. */
export function withoutClaimed<F extends Pick<Finding, 'kind'>>(
  findings: readonly F[],
  verdict: Verdict,
): F[] {
  const claimed = [UNDECIDED, UNUSED_CONFIGURATION, SKIPPED_STEPS];
  if (verdict.undecided.some(({ id }) => id.startsWith(STATED_FAULT))) claimed.push(FAULTS_WITHOUT_EFFECT);
  return findings.filter(({ kind }) => !claimed.includes(kind));
}

/** Returns the JSON field `undecided`, unless every check is decided. */
export function undecidedField({ undecided }: Verdict): { readonly undecided?: readonly string[] } {
  return undecided.length === 0
    ? {}
    : { undecided: undecided.map((claim) => `${claim.id}${formatExample(claim)}`) };
}
