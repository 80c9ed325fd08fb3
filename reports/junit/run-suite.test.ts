import { describe, expect, it } from 'vitest';
import { FailureTimeline } from '../failure/failure-timeline.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import type { RunReport } from '../run/run-report.ts';
import { outcomes, schemaErrors, testCase } from '../testing/junit-reader.ts';
import { sampleShrunk } from '../testing/sample-shrunk.ts';
import {
  passedReport,
  sampleEvents,
  sampleNodeStates,
  sampleViolation,
  violatedReport,
} from '../testing/sample.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { junitDocument } from './junit-document.ts';
import { runSuite } from './run-suite.ts';

function context(): FailureContext {
  const timeline = new FailureTimeline(plainVocabulary);
  for (const event of sampleEvents) timeline.add(event);
  return timeline.context(sampleViolation, sampleNodeStates);
}

const xmlOf = (report: RunReport, context: FailureContext | null): string =>
  junitDocument([runSuite(report, context)]);

describe('the JUnit suite of a single run', () => {
  it('has a case for each property', async () => {
    const xml = xmlOf(passedReport, null);
    expect(await schemaErrors(xml)).toEqual([]);
    expect(outcomes(xml)).toEqual({
      completed: 'passed',
      'one-leader-per-term': 'passed',
      'leader-returns': 'skipped',
      'leader-fell': 'passed',
      'log-truncated': 'skipped',
      'log-matching': 'passed',
      'lease-sound': 'skipped',
    });
    expect(testCase(xml, 'completed').attributes).toMatchObject({
      classname: 'lockstep.chaos-42',
      time: '0.610',
    });
  });

  it('includes the whole failure report and the shrunk scenario in a failure', async () => {
    const xml = xmlOf({ ...violatedReport, shrunk: sampleShrunk }, context());
    expect(await schemaErrors(xml)).toEqual([]);
    expect(outcomes(xml)).toMatchObject({ completed: 'passed', 'one-leader-per-term': 'failure' });
    const [failure] = testCase(xml, 'one-leader-per-term').children;
    expect(failure?.attributes['message']).toBe('seed two words: Term 7 has two leaders: ctrl1 and ctrl3.');
    for (const said of [
      'expected  ctrl1 is the only leader of term 7',
      'actual    ctrl3 became leader of term 7 as well',
      'Node states at the failure',
      "run it again  npm run sim -- --seed 'two words'",
      'npm run sim -- replay reports/out/chaos-two%20words/trace.jsonl',
      'Shrunk to 1 fault of 27 and 3 nodes of 6',
      sampleShrunk.rerun,
      "      - { at: 8s, pause: { node: '@leader', for: 6s } }",
    ]) {
      expect(failure?.text).toContain(said);
    }
  });

  it('includes only the violation and the command if there was no time for a full report', () => {
    const xml = xmlOf(violatedReport, null);
    const [failure] = testCase(xml, 'one-leader-per-term').children;
    expect(failure?.text).toMatch(/^ {2}what +Term 7 has two leaders/);
    expect(failure?.text).toContain("Run it again: npm run sim -- --seed 'two words'");
  });

  it('reports a violation whose property is not among the results', () => {
    const properties = violatedReport.result.properties.slice(1);
    const xml = xmlOf({ ...violatedReport, result: { ...violatedReport.result, properties } }, null);
    expect(outcomes(xml)).toMatchObject({ 'one-leader-per-term': 'failure' });
  });
});

it('records only the known facts of a run, and has each case once', () => {
  const passed = runSuite({ ...passedReport, mutant: 'm' }, null);
  const failed = runSuite({ ...violatedReport, rerun: null }, null);
  expect([passed, failed].map(({ properties }) => Object.fromEntries(properties.slice(4)))).toStrictEqual([
    { virtualSeconds: '330', mutant: 'm', again: passedReport.rerun },
    { virtualSeconds: '83', trace: violatedReport.files.trace },
  ]);
  expect([passed.output, failed.output].map((text) => text.split(' ')[0])).toEqual(['PASSED', 'violated']);
  expect(failed.cases).toHaveLength(passed.cases.length);
  expect(JSON.stringify(failed.cases).match(/was not \w+|again/g)).toEqual([
    'was not exercised',
    'was not seen',
    'was not exercised',
  ]);
});
