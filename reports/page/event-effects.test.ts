import { expect, it } from 'vitest';
import { effectsOfEvent, inFlight } from './event-effects.ts';
import { decodeRecorded } from './page-file.ts';
import { ELECTION, PASSED } from './testing/scripted-run.ts';

const run = decodeRecorded(PASSED, ELECTION);
const events = Array.from({ length: run.eventCount }, (_, at) => at + 1);

it('inverts the causes of the events', () => {
  for (const cause of events)
    expect([...effectsOfEvent(run, cause)]).toEqual(events.filter((n) => run.causes[n] === cause));
});

it('lists the messages in flight up to a limit, but no save', () => {
  expect([4, 5, 6, 7, 8, 14].map((n) => inFlight(run, n, 9))).toEqual([[], [6], [7, 8], [8], [], [15]]);
  expect(inFlight(run, 6, 1)).toEqual([7]);
});
