import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../../sim/index.ts';
import { ANN, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { QuietPeriod } from '../ready-made/timing.ts';
import { RecoveryWait } from './recovery-wait.ts';

/** Waits from second 40 for something that never happens. The run can last for an hour. */
function stuck(fields: object = {}, quiet?: QuietPeriod) {
  const outstanding = { subject: 1, isOverdue: true, violation: () => ({ seen: 'stuck' }), ...fields };
  const monitor = (view: never, report: never) => {
    const wait = new RecoveryWait(view, report, { id: 'it', quiet, outstanding: () => outstanding });
    wait.beginAt(40 * SECOND);
    return { onWake: () => wait.onWake(), overtime: (end: number) => wait.overtime(end) };
  };
  const world = new MockWorld({ properties: [], monitor }, 3610);
  return { world, db: world.start(DB), outstanding };
}

/** The time of the verdict in whole minutes, and its hint. */
function verdictOf(world: MockWorld) {
  const { at = NaN, remedy } = world.end().violation ?? {};
  return [Math.floor(at / 60), remedy];
}

it.each<[string, (parts: ReturnType<typeof stuck>) => unknown, number, string?]>([
  ['15 minutes for a hidden deadline', () => undefined, 15],
  ['less in a busy system', ({ world }) => (world.at(130).view.events += 3000), 2],
  [
    'less if programs keep starting',
    ({ world }) => Array.from({ length: 30 }, (_, n) => world.at(41 + n).start(ANN)),
    1,
  ],
  ['again after progress', ({ world, outstanding }) => (world.at(600), (outstanding.subject = 2)), 25],
  ['30 s beyond the last expiry', ({ db }) => db.expireAt(1790), 30],
  ['not for a renewed expiry', ({ world, db }) => (db.expireAt(840), world.at(800), db.expireAt(1600)), 15],
  ['for a backoff', ({ world, db }) => (db.expireAt(840), world.at(800), db.expireAt(2000)), 33],
  ['not for a distant interval', ({ db }) => db.expireAt(9000, 'interval'), 15],
  [
    'not for a distant key',
    ({ db }) => (db.expireAt(5000), db.expireAt(7210)),
    15,
    "The wait ended after 15 min 31 s, before a key in db, which expires in 1 h 44 min. To wait longer, give the system recovery: '121min'.",
  ],
  [
    'to its bound for a retransmission',
    ({ db }) => (db.kernel.ports.isBackingOff = true),
    60,
    "The wait ended after 1 h, before a TCP retransmission of db. To wait longer, give the system recovery: '122min'.",
  ],
  [
    'to its limit of events',
    ({ world, db }) => ((db.lateResponseAt = Infinity), (world.at(50).view.events += 50_000)),
    0,
    "The wait ended at its limit of 50,000 events, before a backlog of requests in db. To wait longer, give the system recovery: '3min'.",
  ],
])('waits %s', (_name, history, minutes, hint) => {
  const parts = stuck();
  history(parts);
  expect(verdictOf(parts.world)).toEqual([minutes, hint]);
});

it.each([
  [119, 1],
  [120, 0],
])('is undecided only if keep-alive starts within two hours (%i min)', (minutes, undecided) => {
  const { world, db } = stuck({ isOverdue: false });
  db.connect(world.start(ANN), { keepAliveIdle: minutes * MINUTE });
  world.start(ANN);
  expect(world.end().undecided).toHaveLength(undecided);
  expect(world.violation === null).toBe(undecided > 0);
});

it('takes a stated quiet period as a deadline', () => {
  expect(verdictOf(stuck({}, new QuietPeriod('it', { recoversWithin: '1min' })).world)).toEqual([
    0,
    expect.stringContaining("recoversWithin: '4min'"),
  ]);
});

it.each([
  [0, [], 40],
  [61, [40, 50, 60, 70, 85, 90], 110],
])('with an expiry at %i s, retries ever more rarely, and gives the last try 20 s', (due, expected, at) => {
  const retries: number[] = [];
  const { world, db } = stuck({ needsExpiry: true, retry: () => retries.push(world.view.now / SECOND) });
  db.expireAt(due);
  expect(world.end().violation?.at).toEqual(at);
  expect(retries).toEqual(expected);
});
