import { expect, it } from 'vitest';
import { deliver, inject, timer, traceOf } from '../testing/trace-events.ts';
import { plainVocabulary } from '../text/vocabulary.ts';
import { plainPaint } from './paint.ts';
import { windowLines } from './window-lines.ts';

it.each([
  [[], ['b receives ping from a', 'b timer tick fires', 'fault crash a']],
  [['a'], ['b receives ping from a', 'fault crash a']],
  [['z'], []],
])('shows the events that concern %j, including both ends of the range', (nodes, expected) => {
  const events = traceOf([
    timer('a'),
    deliver('a', 'b', 0),
    timer('b'),
    inject({ kind: 'crash', node: 'a' }),
    timer('a'),
  ]);
  const lines = windowLines(events, { from: 1, to: 3, nodes }, plainVocabulary, plainPaint);
  expect(lines.map((line) => line.trim().split(/ +/).slice(1).join(' '))).toEqual(expected);
});
