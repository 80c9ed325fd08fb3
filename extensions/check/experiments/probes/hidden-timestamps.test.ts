import { expect, it } from 'vitest';
import type { Row } from '../state/store.ts';
import { GENERATED, GeneratedValues } from '../verdict/generated-values.ts';
import { NOW, inserted, outcome, updated } from '../verdict/testing/outcomes.ts';
import { suspectedTimestamps } from './hidden-timestamps.ts';

const TOKEN = { value: 'eyJpYXQiOjE3fQ' };

it.each<[string, Row, Row, number, boolean]>([
  ['the same token in the same second', TOKEN, TOKEN, 200, true],
  ['the same expiry in seconds', { value: NOW / 1000 + 3600 }, { value: NOW / 1000 + 3600 }, 200, true],
  ['the same token in the next second', TOKEN, TOKEN, 1000, false],
  ['random tokens', TOKEN, { value: 'c2FsdDE5' }, 200, false],
  ['the time of the request', { value: NOW / 1000 }, { value: NOW / 1000 }, 200, false],
  ['a value from the request', { value: 'order-1234' }, { value: 'order-1234' }, 200, false],
  ['a word and a count', { value: 'pending', address2: 5 }, { value: 'pending', address2: 5 }, 200, false],
])('evaluates %s', (_name, first, second, delay, expected) => {
  const run = (row: Row, startedAt: number) =>
    outcome({ A: 200 }, [updated('rows', { hash: 'unchanged1' }, row)], {
      startedAt,
      endedAt: startedAt + 50,
    });
  const suspected = suspectedTimestamps(run(first, NOW), run(second, NOW + delay), () => '/order-1234');
  expect(suspected).toEqual(expected ? [String(first['value'])] : []);
});

it('masks a suspected token once another one has turned out to be generated', () => {
  const run = (value: string) => outcome({ A: 200 }, [inserted('tokens', { value })]);
  const generated = new GeneratedValues();
  generated.learn(run('token-1'), run('token-1'), ['token-1']);
  generated.learn(run('token-1'), run('token-2'));
  expect(generated.mask('token-1', 'tokens.value', run(''))).toBe(GENERATED);
});
