import { UNMET } from '../../sim/checks/property/claim.ts';
import { STATED_FAULT } from '../../sim/checks/property/obligations.ts';
import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Claim } from '../../sim/index.ts';
import { FAULTS_WITHOUT_EFFECT, UNUSED_CONFIGURATION } from '../../sim/runs/results/finding.ts';
import { seedText } from '../seed.ts';
import type { Paint } from '../terminal/paint.ts';
import { acceptEntry } from '../text/accepted-texts.ts';
import { violationTexts } from '../text/violation-texts.ts';
import type { Outcome, Verdict } from './verdict.ts';

/** The max number of claims of one severity that a summary describes. */
const MAX_DESCRIBED = 3;

/** Formats an outcome in its colour, by default as its name in capitals. */
export function outcomeLabel(outcome: Outcome, paint: Paint, text = outcome.toUpperCase()): string {
  if (outcome === 'passed') return paint.green(text);
  return outcome === 'violated' ? paint.red(text) : paint.yellow(text);
}

/** Formats a claim of any severity, with its number of runs and its seed if it has them. */
export function formatClaim({ text, runs = 1, firstSeed }: Claim): string {
  const { message } = violationTexts({ message: text, expected: '', seen: '' });
  if (firstSeed === undefined) return message;
  return `${message} (${runs > 1 ? `${formatCount(runs, 'run')}, e.g. ` : ''}seed ${seedText(firstSeed)})`;
}

/** Describes the first claims, followed by their hints. */
export function formatClaims(claims: readonly Claim[]): readonly string[] {
  const described = claims.slice(0, MAX_DESCRIBED);
  const more = claims.length - described.length;
  return [
    ...described.map((each) => formatClaim(each) + (each.reason ? `: ${each.reason}` : '')),
    ...(more > 0 ? [`and ${count(more)} more`] : []),
    ...new Set(described.flatMap(({ remedy }) => remedy?.split('\n') ?? [])),
  ];
}

/** The claims of one severity that count against a result. */
interface BlockingGroup {
  readonly label: string;
  readonly texts: readonly string[];
  /** The entries of `accept` for them. Each must stay in one piece, to be copied. */
  readonly entries: readonly string[];
}

/** Describes all that counts against a result, apart from violated properties. Every format begins with this. */
export function blockingGroups({
  outcome,
  observed,
  untested,
  undecided,
}: Verdict): readonly BlockingGroup[] {
  const groups = { observed, [outcome === 'vacuous' ? outcome : 'untested']: untested, undecided };
  return Object.entries(groups).map(([label, claims]) => ({
    label,
    texts: formatClaims(claims),
    // An entry also names its failure, so none is left out.
    entries: [
      ...new Set(
        (claims === observed ? claims : claims.slice(0, MAX_DESCRIBED)).flatMap(({ id }) => id ?? []),
      ),
    ].map(acceptEntry),
  }));
}

/** Formats the {@link blockingGroups} as plain sentences, with each label before the first of its group. */
export function formatBlocking(verdict: Verdict): readonly string[] {
  return blockingGroups(verdict).flatMap(({ label, texts }) =>
    texts.map((text, at) => (at === 0 ? `${label}: ${text}` : text)),
  );
}

/** Removes the findings that would repeat a claim of the verdict. `--json` keeps them. */
export function withoutClaimed<F extends Claim>(findings: readonly F[], { undecided }: Verdict): F[] {
  const hasFault = undecided.some(({ text }) => text.startsWith(STATED_FAULT));
  return findings.filter(
    ({ kind }) => kind !== UNUSED_CONFIGURATION && (kind !== FAULTS_WITHOUT_EFFECT || !hasFault),
  );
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

/** Returns those fields of a verdict. Other fields say that nothing was tested, and which properties were not. */
export function claimFields({ observed, untested, undecided }: Verdict): ClaimFields {
  const open = [...untested.filter(({ kind }) => kind === UNMET), ...undecided];
  const acceptable = [...observed, ...open].flatMap(({ id }) => id ?? []);
  return {
    ...(observed.length > 0 && { observed: observed.map(formatClaim) }),
    ...(open.length > 0 && { undecided: open.map(formatClaim) }),
    ...(acceptable.length > 0 && { acceptable }),
  };
}
