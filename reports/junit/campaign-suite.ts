import { signatureOf } from '../../sim/index.ts';
import type { FailureKind } from '../campaign/failure-list.ts';
import type { CampaignSummary } from '../campaign/campaign-summary.ts';
import type { CampaignProperty } from '../campaign/campaign-coverage.ts';
import { campaignCommand } from '../rerun.ts';
import type { Rerun } from '../rerun.ts';
import { campaignReport, campaignVerdictLine, failureCommands } from '../terminal/campaign-report.ts';
import { plainPaint } from '../terminal/paint.ts';
import { count, formatCount } from '../../sim/format/text/number-format.ts';
import { acceptEntry } from '../text/accepted-texts.ts';
import { ACCEPTED_OUTCOME, acceptedCases, hasAcceptedFailure } from './accepted-cases.ts';
import { shrunkFacts, violationFacts } from './failure-facts.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from './junit-suite.ts';
import { COMPLETED } from './junit-suite.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { campaignResult, campaignVerdict } from '../verdict/campaign-verdict.ts';
import { completedOutcome } from './verdict-case.ts';

/** The maximum number of failure kinds that are described for each property, each by its first seed. */
const KINDS_SHOWN = 5;

/** The maximum number of further seeds that are named for each failure kind. */
const SEEDS_NAMED = 20;

/**
 * Converts a campaign to a JUnit suite with one case for each property. `rerun` has the options that,
 * together with a seed, repeat one of its runs.
 */
export function campaignSuite(summary: CampaignSummary, rerun: Rerun, requiresComplete = false): JunitSuite {
  const { scenario, seeds, hash, events, virtualMs } = summary;
  const known = new Set(summary.properties.map(({ id }) => id));
  const others = summary.kinds.flatMap(({ property }) => (known.has(property) ? [] : [property]));
  return {
    name: scenario,
    properties: [
      ['seeds', `${seeds.from}..${seeds.to}`],
      ['runs', String(seeds.done)],
      ['verdict', campaignResult(summary, requiresComplete)],
      ['hash', hash],
      ['events', String(events)],
      ['virtualSeconds', String(Math.round(virtualMs / 1000))],
      ['again', campaignCommand(seeds.from, lastSeed(summary), rerun)],
    ],
    cases: [
      completedCase(summary, requiresComplete),
      ...summary.properties.map((property): JunitCase => {
        return { name: property.id, realMs: 0, outcome: outcomeOf(property, summary, rerun) };
      }),
      ...[...new Set(others)].map((id): JunitCase => {
        return { name: id, realMs: 0, outcome: violationOutcome(id, summary, rerun) };
      }),
      ...acceptedCases(summary.accepted),
    ],
    output: campaignReport(summary, rerun, plainPaint).join('\n'),
  };
}

/** Returns the last seed that ran, or the end of the requested range if none has. */
function lastSeed({ seeds }: CampaignSummary): number {
  return seeds.done === 0 ? seeds.to : seeds.from + seeds.done - 1;
}

function completedCase(summary: CampaignSummary, requiresComplete: boolean): JunitCase {
  const { end, realMs, vacuous } = summary;
  const message = vacuous[0] ?? campaignVerdictLine(summary, plainPaint);
  if (end !== 'ended') {
    const text = 'These results cover only the seeds before that.';
    return { name: COMPLETED, realMs, outcome: { kind: 'error', type: end, message, text } };
  }
  return {
    name: COMPLETED,
    realMs,
    outcome: completedOutcome(campaignVerdict(summary), requiresComplete, message),
  };
}

function outcomeOf(
  { id, status, kind, required, undecidedRuns, excused }: CampaignProperty,
  summary: CampaignSummary,
  rerun: Rerun,
): JunitOutcome {
  if (status !== 'violated' && undecidedRuns !== undefined)
    return { kind: 'skipped', why: `is undecided in ${formatCount(undecidedRuns, 'run')}` };
  if (status !== 'violated' && hasAcceptedFailure(excused)) return ACCEPTED_OUTCOME;
  switch (status) {
    case 'held':
      return { kind: 'held' };
    case 'violated':
      return violationOutcome(id, summary, rerun);
    case 'not-exercised': {
      const what = kind === 'sometimes' ? 'was never seen' : 'was never exercised';
      const why = `${what} in ${formatCount(summary.seeds.done, 'run')}`;
      return required && summary.end === 'ended'
        ? notExercisedOutcome(`${why}, and is required`, summary.preconditions.get(id))
        : { kind: 'skipped', why };
    }
  }
}

/**
 * Returns the error for a required property that was never exercised. A green build would claim something
 * that no run has checked.
 */
function notExercisedOutcome(message: string, sentence: string | undefined): JunitOutcome {
  const text = [
    ...(sentence === undefined ? [] : [sentence, '']),
    'No violation, but no evidence either: the situation that the property covers never occurred.',
    'It is required by the list `exercise` of the scenario, or by --properties. Run more seeds; or add',
    'faults and workload that trigger it; or remove it from the list.',
  ].join('\n');
  return { kind: 'error', type: 'never-exercised', message, text };
}

function violationOutcome(id: string, summary: CampaignSummary, rerun: Rerun): JunitOutcome {
  const kinds = summary.kinds.filter(({ property }) => property === id);
  const times = kinds.reduce((sum, { failures }) => sum + failures, 0);
  const [first] = kinds;
  if (first === undefined) {
    const verdict = campaignVerdict(summary);
    const observed = verdict.observed.filter(({ property }) => property === id);
    if (observed.length > 0) return completedOutcome({ ...verdict, observed }, false, `${id} was violated`);
  }
  const found =
    first === undefined ? '' : `seed ${first.first.seed}: ${violationTexts(first.first.violation).message} `;
  const share = `${count(times)} of ${formatCount(summary.seeds.done, 'run')}`;
  const sentence = summary.sentences.get(id);
  const shown = kinds.slice(0, KINDS_SHOWN);
  const text = [
    ...(sentence === undefined ? [] : [sentence]),
    `Violated in ${share}${kinds.length > 1 ? `, in ${kinds.length} kinds of failure` : ''}.`,
    ...shown.flatMap((kind) => ['', ...kindLines(kind, summary, rerun)]),
    ...(kinds.length > shown.length
      ? ['', `And ${formatCount(kinds.length - shown.length, 'more kind')}.`]
      : []),
  ].join('\n');
  return { kind: 'failure', type: 'violated', message: `${found}(${share})`, text };
}

function kindLines(kind: FailureKind, summary: CampaignSummary, rerun: Rerun): string[] {
  const alike = summary.failures.filter(({ violation }) => signatureOf(violation) === kind.signature);
  const shown = alike.find(({ shrunk }) => shrunk !== undefined) ?? alike[0] ?? kind.first;
  const others = alike
    .filter((each) => each !== shown)
    .slice(0, SEEDS_NAMED)
    .map(({ seed }) => String(seed));
  const more = kind.failures - 1 - others.length;
  return [
    `Seed ${shown.seed}`,
    ...violationFacts(shown.violation),
    ...failureCommands(shown, rerun, plainPaint),
    ...(summary.accepted === null ? [] : [`  ${acceptEntry(kind.signature)}`]),
    ...(shown.shrunk === undefined ? [] : ['', ...shrunkFacts(shown.shrunk)]),
    ...(others.length === 0
      ? []
      : [`Also seeds ${others.join(', ')}${more > 0 ? ` and ${count(more)} more` : ''}`]),
  ];
}
