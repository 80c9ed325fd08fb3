import { expect, it } from 'vitest';
import { readArguments } from '../testing/read-arguments.ts';

const read = (...argv: string[]): unknown => readArguments(argv, { version: '0', colours: false });

it('--until-sure runs as many new seeds as are needed to confirm a fix', () => {
  expect(read('--until-sure', '5/200')).toMatchObject({
    request: { command: 'campaign', from: 201, to: 320 },
  });
  expect(read('--until-sure', '7 / 10', '--report')).toMatchObject({
    request: { from: 11, to: 15, page: true },
  });
});

it.each([
  [['--until-sure', '5/4'], "such as 5/200, not '5/4'"],
  [['--until-sure', '0/4'], "such as 5/200, not '0/4'"],
  [['--until-sure', '1/4', '--seeds', '1..9'], '--until-sure chooses the seeds: omit --seeds'],
  [['--until-sure', '1/4', '--until-reached'], 'omit --until-reached'],
])('--until-sure rejects the invalid options %j with an explanation', (argv, message) => {
  expect(() => read(...argv)).toThrow(message);
});
