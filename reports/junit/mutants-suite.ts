import { COMMAND } from '../command-name.ts';
import { formatMiss } from '../mutants/mutants-summary.ts';
import type { MutantFinding, MutantsSummary } from '../mutants/mutants-summary.ts';
import { mutantsReport } from '../terminal/mutants-report.ts';
import { plainPaint } from '../terminal/paint.ts';
import { count, percentage } from '../../sim/format/text/number-format.ts';
import type { JunitCase, JunitOutcome, JunitSuite } from './junit-suite.ts';
import { COMPLETED } from './junit-suite.ts';

/**
 * Converts a search for mutants to a JUnit suite, with one case for each bug, which fails if the bug was
 * missed. `untried` lists the bugs that were not reached before an interruption.
 */
export function mutantsSuite(summary: MutantsSummary, untried: readonly string[]): JunitSuite {
  const { seeds, findings, realMs } = summary;
  const found = findings.filter(({ first }) => first !== null);
  const cut = untried.length > 0 || summary.interrupted === true;
  const message = `interrupted after ${count(findings.length)} of ${count(findings.length + untried.length)} mutants`;
  const text =
    untried.length > 0
      ? 'The others were not tried.'
      : 'The unmodified code was not run with all of the same seeds: it may violate a property as well.';
  const outcome: JunitOutcome = cut
    ? { kind: 'error', type: 'interrupted', message, text }
    : { kind: 'held' };
  return {
    name: 'mutants',
    properties: [
      ['seeds', `${seeds.from}..${seeds.to}`],
      ['found', String(found.length)],
      ['missed', String(findings.length - found.length)],
    ],
    cases: [
      { name: COMPLETED, realMs, outcome },
      ...findings.map((finding): JunitCase => {
        return { name: finding.id, realMs: 0, outcome: outcomeOf(finding, summary) };
      }),
      ...untried.map((id): JunitCase => {
        return { name: id, realMs: 0, outcome: { kind: 'skipped', why: 'was not tried' } };
      }),
    ],
    output: mutantsReport(summary, false, plainPaint).join('\n'),
  };
}

function outcomeOf(
  { id, scenario, summary, share, first, miss }: MutantFinding,
  { seeds }: MutantsSummary,
): JunitOutcome {
  const range = `${seeds.from}..${seeds.to}`;
  if (first !== null) {
    const where = `${percentage(share)} of the seeds, first with seed ${first.seed} after ${count(first.events)} events`;
    return { kind: 'held', details: `${summary}\nFound with ${where}, by ${first.property}.` };
  }
  const text = [
    summary,
    '',
    miss === undefined ? 'No property was violated with this bug in the code.' : formatMiss(miss),
    '',
    `Run only this bug: ${COMMAND} mutants --only ${id} --seeds ${range}`,
  ].join('\n');
  const message = `missed with seeds ${range} of ${scenario}: ${summary}`;
  return { kind: 'failure', type: 'missed', message, text };
}
