import { count, formatCount } from '../../sim/format/text/number-format.ts';
import { seedText } from '../seed.ts';
import type { Paint } from '../terminal/paint.ts';
import type { Claim, Outcome, Verdict } from './verdict.ts';
import { acceptEntry } from '../text/accepted-texts.ts';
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
  return formatClaims(undecided);
}

/** Describes each failure that no property's report shows, followed by the hints. */
export function formatObserved({ observed }: Verdict): readonly string[] {
  return formatClaims(observed);
}

/** Returns the entries of `accept` for those of the claims that a summary describes. */
export function formatEntries(claims: readonly Claim[]): readonly string[] {
  return claims
    .slice(0, MAX_DESCRIBED)
    .flatMap(({ entry }) => (entry === undefined ? [] : acceptEntry(entry)));
}

function formatClaims(claims: readonly Claim[]): readonly string[] {
  const described = claims.slice(0, MAX_DESCRIBED);
  const more = claims.length - described.length;
  return [
    ...described.map(formatClaim),
    ...(more > 0 ? [`and ${count(more)} more`] : []),
    ...new Set(described.flatMap(({ example }) => example?.remedy ?? [])),
  ];
}

function formatClaim(claim: Claim): string {
  return `${claim.id}${formatExample(claim)}`;
}

function formatExample({ undecided, example }: Claim): string {
  const runs = ` in ${formatCount(undecided, 'run')}`;
  if (example === undefined) return runs;
  const { seed } = example;
  const reason = violationTexts({ message: example.reason, expected: '', seen: '' }).message;
  if (seed === undefined) return `${undecided <= 1 ? '' : runs}, ${reason}`;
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

/** The fields of a JSON document that say what counts against a result, apart from violated properties. */
export interface ClaimFields {
  /** One sentence for each failure that is no violation of a property. Absent if there are none. */
  readonly observed?: readonly string[];
  /** One sentence for each reason why the result is incomplete. Absent if every check is decided. */
  readonly undecided?: readonly string[];
  /** The ids by which `accept` names those failures and reasons. Absent if there are none. */
  readonly acceptable?: readonly string[];
}

/** Returns those fields of a verdict. */
export function claimFields({ observed, undecided }: Verdict): ClaimFields {
  const acceptable = [...observed, ...undecided].flatMap(({ entry }) => entry ?? []);
  return {
    ...(observed.length > 0 && { observed: observed.map(formatClaim) }),
    ...(undecided.length > 0 && { undecided: undecided.map(formatClaim) }),
    ...(acceptable.length > 0 && { acceptable }),
  };
}
