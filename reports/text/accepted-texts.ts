import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Finding, RunResult } from '../../sim/index.ts';
import { isClaimId } from '../../sim/checks/property/claim.ts';
import type { AcceptedKind, AcceptedSummary } from '../campaign/accepted-tally.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import { seedText } from '../seed.ts';

/** Returns the option `accept` with one entry. */
export function acceptEntry(signature: string): string {
  return `accept: [${entryLiteral(signature)}]`;
}

/** Returns an entry in JavaScript and in YAML. Its reason is empty, so that it is rejected until the user gives one. */
export function entryLiteral(signature: string): string {
  // A terminal would not show these characters as they are, so they could not be copied.
  const literal = JSON.stringify(signature).replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (character) =>
    character
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  );
  return `{ failure: ${literal}, reason: "" }`;
}

/** Returns a warning for each cause that an entry of `accept` has met without naming it. */
export function broadEntries({ accepted = [] }: Pick<RunResult, 'accepted'>): readonly Finding[] {
  return accepted.flatMap(({ failure, narrower = [] }) =>
    narrower.map((signature) => ({
      kind: 'broad-accept',
      key: signature,
      text: `"${signature.startsWith(failure) ? signature.slice(failure.length).trim() : signature}" is only one of the causes that an entry of accept hides`,
      remedy: `To accept only this cause, replace that entry with:\n${entryLiteral(signature)}`,
    })),
  );
}

/** Returns the words of a heading for the runs with an accepted failure, with a leading comma, or nothing. */
export function formatAcceptedRuns(accepted: AcceptedSummary | null): string {
  const { runs = 0 } = accepted ?? {};
  return runs === 0 ? '' : `, ${formatCount(runs, 'run')} with an accepted failure`;
}

/** Describes each accepted failure that some run had, and says how many runs ended at one. */
export function formatAccepted(accepted: AcceptedSummary | null): string[] {
  const { failures = [], endedRuns = 0 } = accepted ?? {};
  return [
    ...failures.filter(({ runs }) => runs > 0).map(formatKind),
    ...(endedRuns === 0
      ? []
      : [
          `${formatCount(endedRuns, 'run')} ended there, and ${endedRuns === 1 ? 'counts' : 'count'} for no property`,
        ]),
  ];
}

function formatKind({ failure, reason, runs, firstSeed }: AcceptedKind): string {
  if (isClaimId(failure)) return `"${failure}": ${reason}`;
  const seed = firstSeed === undefined ? '' : ` (${runs === 1 ? '' : 'first: '}seed ${seedText(firstSeed)})`;
  return `"${failure}" in ${formatCount(runs, 'run')}${seed}: ${reason}`;
}

/** Describes each accepted failure that no run of a campaign had. A shard leaves that to the merged result. */
export function formatAbsent({
  accepted,
  isShard,
  seeds,
}: Pick<CampaignSummary, 'accepted' | 'isShard' | 'seeds'>): string[] {
  if (isShard === true || seeds.done < 2) return [];
  return (accepted?.failures ?? [])
    .filter(({ runs }) => runs === 0)
    .map(
      ({ failure }) =>
        `"${failure}" occurred in none of ${count(seeds.done)} runs. If it is fixed, remove it from accept.`,
    );
}
