import { expect, it } from 'vitest';
import { ANN, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { noServerErrors } from './no-server-errors.ts';

it.each([
  [[503, undefined, 503, 499], 1, false],
  [[499, 503], 2, true],
  [[500], 1, true],
])('checks the statuses %j, unless there has been a fault', (statuses, exercised, isViolated) => {
  const worlds = [null, { kind: 'mishap', mishap: 'error' }].map((note) =>
    new MockWorld(noServerErrors()).note(DB, note),
  );
  worlds.push(new MockWorld(noServerErrors()).emit('onFault'));
  for (const world of worlds) for (const status of statuses) world.exchange(ANN, { url: '/' }, { status });
  expect(worlds.map((world) => [world.exercised, world.violation !== null])).toEqual([
    [exercised, isViolated],
    [0, false],
    [0, false],
  ]);
});
