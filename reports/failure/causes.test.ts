import { expect, it } from 'vitest';
import { deliver, inject, send, timer, traceOf } from '../testing/trace-events.ts';
import type { Draft } from '../testing/trace-events.ts';
import { Causes } from './causes.ts';
import type { Cause } from './causes.ts';

const causesIn = (drafts: readonly Draft[]): Causes => new Causes(traceOf(drafts), drafts.length - 1);
const start = (disk = 'durable'): Draft => ({ e: 'start', node: 'a', disk });
const crash = (node: string, ...effects: object[]): Draft => inject({ kind: 'crash', node }, ...effects);
const pause = (node: string, micros = 100): Draft => inject({ kind: 'pause', node, for: micros });
const cut = (to: string, micros = 100): Draft =>
  inject({ kind: 'cut', link: { from: 'a', to }, for: micros });
const near = (at: number, via?: number): Cause => ({ at, distance: 1, ...(via !== undefined && { via }) });
const [NOTE, ARM] = [{ note: 'x' }, { timer: 'tick' }];
const [IDLE, SENDS, LOSES] = [timer('a'), timer('a', send('b')), timer('a', send('b', 'cut'))];
const REQUEST = { e: 'request', node: 'b', from: 'a', body: 'ping' };

it.each<[string, Draft[], Cause[]]>([
  ['a fault', [IDLE, crash('a')], []],
  ['a message that was sent twice', [SENDS, SENDS, deliver('a', 'b', 0)], [near(0)]],
  ['a request', [SENDS, timer('a', send('c'), send('b', 'sent', 'other')), REQUEST], [near(0)]],
  ['a delayed message', [pause('b', 3), pause('c'), SENDS, deliver('a', 'b', 2)], [near(2), near(0, 2)]],
  ['a message after a pause', [pause('b', 1), SENDS, deliver('a', 'b', 1)], [near(1)]],
  [
    'the end of a save',
    [timer('a', { save: 5 }), timer('a', { save: 0 }), { e: 'durable', node: 'a' }],
    [{ at: 0, distance: 0 }],
  ],
  ['the end of a wait', [IDLE, IDLE, timer('a', { since: 1 })], [{ at: 1, distance: 0 }]],
  ['a wait that began before the trace', [IDLE, timer('a', { since: -5 })], []],
  ['a resumption', [pause('a'), pause('b'), crash('a'), { e: 'resume', node: 'a' }], [near(0)]],
  ['a start after a crash', [timer('a', NOTE, { down: 'a' }), crash('a'), crash('b'), start()], [near(1)]],
  [
    'a start after an armed crash',
    [crash('a'), timer('a', { down: 'a' }), timer('a', NOTE), start()],
    [near(0, 1)],
  ],
  [
    'a start after a crash of the machine',
    [crash('b', NOTE, { down: 'b' }, { down: 'a' }), crash('c', { down: 'c' }), start()],
    [near(0)],
  ],
  [
    'a planned start',
    [inject({ kind: 'start', node: 'a' }), inject({ kind: 'start', node: 'b' }), start()],
    [near(0)],
  ],
  ['a planned restart', [crash('a'), inject({ kind: 'restart', node: 'a' }), start()], [near(1)]],
  ['a retry', [cut('b'), cut('c'), LOSES, cut('b'), SENDS], [near(0)]],
  ['a retry of a loss at the start of a fault', [cut('b'), { ...LOSES, t: 0 }, SENDS], [near(0)]],
  ['a retry of a loss at the end of a fault', [cut('b', 1), LOSES, SENDS], []],
  [
    'a message after other losses',
    [cut('b'), timer('a', send('b'), send('c', 'lost'), send('b', 'lost', 'other')), SENDS],
    [],
  ],
  [
    'retries to two nodes',
    [cut('b'), timer('a', send('c', 'lost'), send('b', 'cut')), timer('a', send('c'), send('b'))],
    [near(0)],
  ],
  ['a timeout', [deliver('b', 'a', -9), deliver('b', 'a', 1), crash('b'), IDLE], [near(2)]],
  ['a timeout after a long silence', [deliver('b', 'a', -1), crash('b'), IDLE], []],
  [
    'a timeout after a message from the start of a fault',
    [crash('b'), deliver('b', 'a', 0), IDLE],
    [near(0)],
  ],
  ['a timeout after a message from after a fault', [crash('b'), deliver('b', 'a', 1), IDLE], []],
  ['a timeout with two senders', [deliver('b', 'a', 0), deliver('c', 'a', 1), crash('c'), IDLE], [near(2)]],
  [
    'a timeout that one sender used to reset',
    [
      deliver('b', 'a', 0, ARM),
      deliver('c', 'a', 1, { timer: 'other' }),
      timer('a', ARM),
      crash('b'),
      crash('c'),
      { ...IDLE, t: 50 },
    ],
    [near(3)],
  ],
  ['a step after a note', [IDLE, timer('a', NOTE), IDLE, IDLE], [{ at: 1, distance: 5 }]],
  [
    'a step after a start',
    [timer('a', NOTE), { ...start(), effects: [NOTE] }, IDLE, IDLE],
    [{ at: 1, distance: 5 }],
  ],
  [
    'a step after a start with a blank disk',
    [start('blank'), timer('a', NOTE), IDLE],
    [
      { at: 1, distance: 4 },
      { at: 0, distance: 1 + Math.log10(2), via: 1 },
    ],
  ],
  [
    'a read of a shared file',
    [
      timer('b', { on: 'm', changes: ['f', 'g'] }),
      timer('a', { changes: ['f'] }),
      timer('a', { on: 'm', reads: ['f'], changes: ['f'] }),
    ],
    [near(0)],
  ],
])('finds the causes of %s', (_, drafts, expected) => {
  expect(causesIn(drafts).of(drafts.length - 1)).toStrictEqual(expected);
});

it('explains a timeout before the end only if it has a note, and only by earlier faults', () => {
  const causes = causesIn([
    deliver('b', 'a', 0),
    crash('b'),
    IDLE,
    timer('a', NOTE),
    { ...crash('b'), t: 1 },
  ]);
  expect({ withoutNote: causes.of(2), withNote: causes.of(3) }).toEqual({
    withoutNote: [],
    withNote: [near(1)],
  });
});

it('knows nothing about a position outside the trace', () => {
  const causes = causesIn([IDLE]);
  expect(causes.of(1)).toEqual([]);
  expect(causes.trigger(1)).toBeNull();
  expect(causes.timerOrigin(1)).toBeNull();
});

it('recognises the starts at time 0', () => {
  const causes = causesIn([start(), { ...IDLE, t: 0 }, start()]);
  expect([0, 1, 2].map((at) => causes.isFirstStart(at))).toEqual([true, false, false]);
});

it.each(['deliver', 'request'])('finds the %s event that a node serves, across its own calls', (e) => {
  const causes = causesIn([
    { ...deliver('c', 'a', 0, send('b')), e },
    deliver('a', 'b', 0, send('a', 'sent', 'reply')),
    { ...deliver('b', 'a', 1), message: 'reply' },
    timer('a', { since: 2 }),
    timer('a', { since: 3 }),
  ]);
  const served = [0, 2, 4].map((n) => causes.servedBy(n, (message) => message === 'reply')?.n);
  expect(served).toEqual([undefined, 0, 0]);
});

it.each<[string, Draft[], number | null]>([
  ['the trace names it', [IDLE, deliver('b', 'a', 0, ARM), timer('a', { since: 0 })], 0],
  [
    'a message set it',
    [deliver('b', 'a', 0, ARM), deliver('b', 'a', 0, { save: 1 }), timer('a', ARM), IDLE],
    0,
  ],
  [
    'it sets itself',
    [deliver('b', 'a', 0, { save: 1 }), deliver('b', 'a', 0, NOTE), timer('a', ARM, { save: 1 }), IDLE],
    0,
  ],
  ['the start set it', [{ ...start(), effects: [ARM] }, IDLE], null],
  ['the event is no timer', [deliver('b', 'a', 0, { save: 1 }), deliver('b', 'a', 0)], null],
])('finds the origin of a timer if %s', (_, drafts, origin) => {
  expect(causesIn(drafts).timerOrigin(drafts.length - 1)).toBe(origin);
});

it('finds the last lost message that a timer can have waited for', () => {
  const causes = causesIn([
    SENDS,
    deliver('a', 'b', 0, send('a', 'lost'), send('c', 'lost')),
    timer('c', send('a', 'lost')),
    timer('c', send('b', 'lost'), send('a')),
    IDLE,
    timer('a', { since: 0 }),
    timer('c', send('a', 'lost')),
  ]);
  expect(causes.lostBetween(0, 4)).toBe(2);
  expect(causes.lostBetween(2, 4)).toBeNull();
  expect(causes.lostBetween(0, 5)).toBe(1);
});
