import { describe, expect, it } from 'vitest';
import { testCases } from '../../gates/testing/small-campaigns.ts';
import * as databases from './testing/database-errors.ts';
import { GATES } from './testing/gate-cases.ts';
import * as options from './testing/idle-options.ts';
import * as mistakes from './testing/mistakes.ts';
import * as rare from './testing/rare-cases.ts';
import { hasReason, reasonsInSource } from './testing/reasons.ts';
import type { ReasonOutcome } from './testing/reasons.ts';
import * as simulation from './testing/simulation-gaps.ts';
import * as unearned from './testing/unearned-passes.ts';

/* Each reason appears for its mistake, and disappears with its remedy and with its entry. Run this file as a whole. */

const seen: {
  readonly outcome: ReasonOutcome;
  readonly sentence: string;
  readonly id: string | undefined;
}[] = [];
const recordAs = (outcome: ReasonOutcome) => (sentence: string, id?: string) =>
  void seen.push({ outcome, sentence, id });

describe('a campaign fails', () => {
  const cases = { ...unearned.FAILURES, ...options.FAILURES, ...mistakes.FAILURES };
  testCases(cases, 'violated', 'observed', recordAs('violated'));
});

describe('a campaign is vacuous', () => {
  testCases(rare.UNTESTED, 'vacuous', 'undecided', recordAs('vacuous'));
  testCases(rare.GAPS_OF_VACUOUS, 'vacuous', 'undecided', recordAs('incomplete'));
});

describe('a campaign is incomplete', () => {
  const tables = [
    unearned.INVARIANTS,
    unearned.OMISSIONS,
    options.GAPS,
    mistakes.GAPS,
    simulation.GAPS,
    databases.GAPS,
    rare.GAPS,
  ];
  for (const cases of tables) testCases(cases, 'incomplete', 'undecided', recordAs('incomplete'));
});

describe('a campaign passes with a warning', () =>
  testCases({ ...mistakes.WARNINGS, ...rare.WARNINGS }, 'passed', 'warnings', recordAs('warning')));

it.each(Object.entries(GATES))('a gate says "%s" until its entry accepts that', async (says, run) => {
  const summaryWith = (...ids: string[]): Promise<string> =>
    Promise.try(
      run,
      ids.map((failure) => ({ failure, reason: 'Known.' })),
    ).then(
      () => '',
      (error: Error) => error.message.replace(/\n {15}/g, ' ').replace(/^ {2}accepted[^]*/m, ''),
    );
  const idsIn = (summary: string): string[] =>
    Array.from(summary.matchAll(/failure: (".*"), reason/g), ([, id]) => JSON.parse(id) as string);
  const summary = await summaryWith();
  const sentences = summary.split('\n').filter((line) => /^(?!.*accept: ).*, because /.test(line));
  const sentence = sentences.find((line) => line.includes(says));
  expect(sentence, summary).toBeDefined();
  const id = idsIn(summary).at(sentences.indexOf(sentence ?? '') - sentences.length) ?? '';

  expect(idsIn(await summaryWith(id))).toEqual(idsIn(summary).filter((other) => other !== id));
  seen.push({ outcome: 'incomplete', sentence: sentence ?? '', id });
});

/** The reasons for which this file has no program, because they need more than a system and a scenario. */
const WITHOUT_PROGRAM = [
  // The built-in cluster and its configuration.
  'your configuration, because …',
  '…, because it does not apply with …',
  'the fault at … (…), because the run does not have its node',
  'the step … of the acceptance phase, because the state of the cluster or its settings did not allow it',
  // A stored failure.
  'the fix, because …',
  'the fix, because its check fails in the first shard',
  'the fix, because other timings can hide a bug',
  'the stated order, because these steps could not happen: …',
  // An earlier release.
  'the upgrade of …, because the earlier release lacks its program',
  'the migration … has no file that the earlier release lacks',
  // Other forms of test.
  'the … of fc.configureGlobal, because a gate ignores it',
  "the assertion '…', because its condition is a …",
  "the drawn key '…' is never read by spec",
  'the final checks of …, because a script has no quiet period',
  "the gate, because the test's time limit left time for …",
  'the properties, because none of them was ever exercised',
  'world.sleep(…) sleeps for …',
  // A faulty Raft.
  'a connected majority loses one leader after another: … were elected without a new fault or operation, after …',
];

const reasons = reasonsInSource();
const examplesOf = (reason: (typeof reasons)[number]) =>
  seen.filter(({ outcome, sentence }) => outcome === reason.outcome && hasReason(sentence, reason));

it('each reason has a program that gets it', () => {
  const unseen = reasons.filter((reason) => examplesOf(reason).length === 0).map(({ text }) => text);
  expect(unseen.sort()).toEqual(WITHOUT_PROGRAM.toSorted());
});

it('no entry accepts two reasons', () => {
  const reasonsOf = (example: (typeof seen)[number]): string =>
    reasons.flatMap((reason) => (examplesOf(reason).includes(example) ? reason.text : [])).join('\n');
  const shared = [...Map.groupBy(seen, ({ id }) => id)].filter(
    ([id, examples]) => id !== undefined && new Set(examples.map(reasonsOf)).size > 1,
  );
  expect(shared).toEqual([]);
});
