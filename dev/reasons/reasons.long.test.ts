import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { testCases } from '../../gates/testing/small-campaigns.ts';
import * as databases from './testing/database-errors.ts';
import { GATES } from './testing/gate-cases.ts';
import * as options from './testing/idle-options.ts';
import * as mistakes from './testing/mistakes.ts';
import { OTHERS } from './testing/other-cases.ts';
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

it.each(Object.entries(GATES))(
  'a gate or an upgrade says "%s" until its entry accepts that',
  async (says, run) => {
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
  },
);

describe.each(Object.entries(OTHERS))('a result without an entry is %s', (outcome, cases) => {
  for (const [says, run] of Object.entries(cases))
    it(`and says "${says}"`, { timeout: says.includes('time limit') ? 5000 : 120_000 }, async () => {
      const texts: unknown[] = [];
      for (const method of ['log', 'warn'] as const) {
        const spy = vi.spyOn(console, method).mockImplementation((text) => void texts.push(text));
        onTestFinished(() => spy.mockRestore());
      }
      texts.push(await Promise.try(run).catch((error: Error) => error.message));
      const output = texts.join('\n').replace(/\n {15}/g, ' ');
      // A gate's summary also has the title of this test.
      const sentence = output.split('\n').find((line) => line.includes(says) && !line.includes('and says'));
      expect(sentence, output).toBeDefined();
      recordAs(outcome as ReasonOutcome)(sentence ?? '');
    });
});

const reasons = reasonsInSource();
const examplesOf = (reason: (typeof reasons)[number]) =>
  seen.filter(({ outcome, sentence }) => outcome === reason.outcome && hasReason(sentence, reason));

it('each reason has a program that gets it', () => {
  const unseen = reasons.filter((reason) => examplesOf(reason).length === 0).map(({ text }) => text);
  expect(unseen).toEqual([]);
});

it('no entry accepts two reasons', () => {
  const reasonsOf = (example: (typeof seen)[number]): string =>
    reasons.flatMap((reason) => (examplesOf(reason).includes(example) ? reason.text : [])).join('\n');
  const shared = [...Map.groupBy(seen, ({ id }) => id)].filter(
    ([id, examples]) => id !== undefined && new Set(examples.map(reasonsOf)).size > 1,
  );
  expect(shared).toEqual([]);
});
