import { expect, it } from 'vitest';
import { RepeatedDraws, drawKey } from './repeated-draws.ts';
import type { Stream } from './stream.ts';
import { streams } from './streams.ts';

/** Makes a run that draws once at each of the times. */
function runAt(draws: RepeatedDraws, times: number[], draw = (stream: Stream) => stream.int(0, 1e9)) {
  let now = 0;
  const random = draws.next(() => now);
  return times.map((time) => {
    now = time;
    return draw(random.stream('link'));
  });
}

it("draws the seed's own numbers first, and repeats each at its time even if others are left out", () => {
  const draws = new RepeatedDraws(1);
  const own = streams(1).stream('link');
  const first = runAt(draws, [1, 2, 2, 3]);

  expect(first).toEqual(first.map(() => own.int(0, 1e9)));
  expect(runAt(draws, [2, 2, 3])).toEqual(first.slice(1));
  draws.set(drawKey('link', 2, 1), 7);
  expect(runAt(draws, [2, 2])).toEqual([first[1], 7]);
});

it('keeps later runs independent of each other', () => {
  const [one, other] = [new RepeatedDraws(1), new RepeatedDraws(1)];
  for (const draws of [one, other]) runAt(draws, [1]);
  runAt(one, [4, 5]);

  expect(runAt(one, [5])).toEqual(runAt(other, [5]));
});

it('lists the chances that came true in the first run only', () => {
  const draws = new RepeatedDraws(1);
  const results = runAt(draws, [0, 1, 2, 3, 4, 5, 6, 7], (stream) => stream.chance(0.5));
  runAt(draws, [8], (stream) => stream.chance(1));

  expect(draws.came).toEqual(
    results.flatMap((came, time) => (came ? { name: 'link', key: drawKey('link', time, 0) } : [])),
  );
});
