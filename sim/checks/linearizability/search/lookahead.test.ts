import { expect, it } from 'vitest';
import { keyValueStore } from '../models/key-value-store.ts';
import type { KeyValueInput } from '../models/key-value-store.ts';
import { Lookahead } from './lookahead.ts';
import { Timeline } from './timeline.ts';

/**
 * Builds a history of one key from words. `=a` puts a, `+a` appends it, and `?a` reads it. An operation returns at once,
 * unless it ends with `…` (never), `>` (at the end) or `!` (it fails).
 */
function lookaheadOf(history: string, model = keyValueStore) {
  const timeline = new Timeline(model);
  const late: [number, string][] = [];
  for (const [sign, value = '', end] of history.split(' ')) {
    const index = timeline.invoke({
      kind: sign === '=' ? 'put' : sign === '+' ? 'append' : 'get',
      key: 0,
      value,
    } satisfies KeyValueInput);
    if (end === undefined) timeline.complete(index, value);
    else if (end === '!') timeline.fail(index);
    else if (end === '>') late.push([index, value]);
  }
  for (const result of late) timeline.complete(...result);
  return new Lookahead(model, timeline);
}

it.each<[string, number[], number[], boolean, boolean]>([
  ['?s', [0], [], false, false],
  ['?a', [0], [], true, true],
  ['?s', [], [0], false, false],
  ['=b… =a… ?a', [2], [0, 1], false, true],
  ['=a… ?a', [1], [], true, true],
  ['+x ?a', [0], [], true, true],
  ['+x ?s', [0], [], false, false],
  ['+x ?a…', [0], [], false, true],
  ['+x =a ?a', [0], [], false, true],
  ['+x =b =a =b ?a', [0], [], false, true],
  ['+x =a! ?a', [0], [], true, true],
  ['+x ?a =a', [0], [], true, true],
  ['+x ?a> =a', [0], [], false, true],
  ['=a ?s', [0], [], false, true],
  ['=a ?s', [], [0], false, false],
  ['=a> +x ?s', [0, 1], [], false, false],
  ['+x =a ?s', [0], [], false, true],
  ['+x =a… ?s', [0], [], false, false],
  ['=a> ?s', [0, 1], [], false, false],
  [`${'+x '.repeat(127)}?a`, [0], [], true, true],
  [`${'+x '.repeat(128)}?a`, [0], [], false, false],
])(
  'decides whether the state s is hopeless, and whether it is unobservable (%#)',
  (history, required, optional, hopeless, unobservable) => {
    const verdicts = (lookahead: ReturnType<typeof lookaheadOf>) =>
      (['isHopeless', 'isHopeless', 'isUnobservable'] as const).map((method) =>
        lookahead[method](0, 's', required, optional, { left: 0 }),
      );
    expect(verdicts(lookaheadOf(history))).toEqual([hopeless, hopeless, unobservable]);
    expect(verdicts(lookaheadOf(history, { ...keyValueStore, leadsTo: undefined }))).toEqual([
      false,
      false,
      false,
    ]);
  },
);

it('charges a step for each read, and forgets a write that the search has passed', () => {
  const [lookahead, budget] = [lookaheadOf('=b =a =b ?a'), { left: 9 }];
  expect([2, 0, 1].map((frontier) => lookahead.isHopeless(frontier, 's', [], [], budget))).toEqual([
    true,
    false,
    true,
  ]);
  lookahead.isUnobservable(2, 's', [], [], budget);
  expect(budget.left).toBe(5);
});
