import { expect, it } from 'vitest';
import type { PageStep } from './page-data.ts';
import { decodeRecorded } from './page-file.ts';
import { storyOf } from './story.ts';
import { ELECTION, failedAt, stepAt } from './testing/scripted-run.ts';

const storyFor = (steps: readonly PageStep[], event = 15) =>
  storyOf(decodeRecorded(failedAt(steps, { nodes: ['ann'], event }), ELECTION));

it('has exactly the steps of the chain, and a lifeline for their nodes, their senders and the named nodes', () => {
  const steps = [stepAt(9, null), stepAt(15, 'cem')];
  expect(storyFor(steps)).toMatchObject({
    steps: steps.map((described) => ({ described })),
    nodes: [0, 1, 2],
  });
  expect(storyFor([stepAt(13, 'cem')])?.nodes).toEqual([0, 2]);
});

it('labels a step only with a new role', () => {
  const story = storyFor([stepAt(5, 'ann'), stepAt(6, 'bob')]);
  expect(story?.steps.map(({ becomes }) => becomes)).toEqual(['candidate', null]);
});

it('draws neither a message nor a role for a step after the end of the run', () => {
  expect(storyFor([stepAt(15, 'cem'), stepAt(20, 'cem')])?.steps).toMatchObject([
    { isViolation: true, becomes: 'leader', sentBy: { n: 14 } },
    { isViolation: false, becomes: null, sentBy: null, event: { n: 15 } },
  ]);
});
