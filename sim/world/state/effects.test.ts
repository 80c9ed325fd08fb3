import { expect, it } from 'vitest';
import { EffectList, PHASE, RecordingOutbox } from './effects.ts';
import type { ArmedFault } from './simulated-node.ts';

const outbox = () =>
  Object.assign(new RecordingOutbox(new EffectList(), ['db', 'app']), { timers: ['tick'] });
const armed = (fault: object, on: ArmedFault['on'], left = 1) =>
  ({ fault, on, left, messageKind: -1 }) as ArmedFault;
const when = { on: 'send', phase: 'commit' };
const reset = { kind: 'isolate', only: 'connection', when };

it('rejects unknown nodes and timers, and invalid delays', () => {
  const out = outbox();
  for (const to of [-1, 2, NaN]) expect(() => out.send(to, '')).toThrow('available: 0 (db), 1 (app)');
  for (const timer of [-1, 1, 'tock']) expect(() => out.clearTimer(timer)).toThrow('available: tick');
  for (const [min, max] of [
    [-1, 1],
    [2, 1],
    [0.5, 1],
    [0, 1.5],
  ] as const)
    expect(() => out.setTimer('tick', min, max)).toThrow('is not a range');
  out.timers = [];
  expect(() => out.clearTimer(0)).toThrow('the process has none');
});

it('knows no peers, faults or trace outside a world', () => {
  const out = outbox();
  out.tell(() => ({}));
  expect(() => out.peer(1)).toThrow('belongs to no world');
  expect(out.followsFault()).toBe(false);
  expect(out.isRecovering()).toBe(false);
  expect(out.isDnsDown()).toBe(false);
  expect(out.disk.isFull).toBe(false);
  expect(out.list).toHaveLength(0);
});

it.each([
  ['save', 3],
  ['saved', 2],
  ['change', 1],
] as const)('hands out the crash that is due at this %s', (moment, count) => {
  const out = outbox();
  // A cleared list keeps its old entries.
  for (let i = 0; i < 9; i += 1) out.changed();
  out.list.clear();
  out.save(0);
  out.send(1, '');
  out.changed();
  for (const each of ['save', 'save', 'saved', undefined] as const) out.keep(0, each);
  const due = armed({ kind: 'crash', signal: 'SIGKILL' }, moment, count);
  out.armed = [
    armed({ kind: 'isolate' }, moment, count),
    armed({ kind: 'crash' }, 'send', count),
    armed({ kind: 'crash' }, moment, count + 1),
    due,
  ];
  expect(out.takeCrash(moment, ['SIGKILL'])).toBeNull();
  expect(out.takeCrash(moment, [])).toBe(due.fault);
});

it('closes a session for one fault at a time, the server first', () => {
  const out = outbox();
  const faults = [
    [armed(reset, 'begin'), armed({ ...reset, only: 'session' }, 'commit')],
    [armed({ kind: 'crash', when }, 'commit'), armed(reset, 'commit', 2)],
  ];
  out.armedAt = (node) => faults[node] ?? [];
  expect([1, 2, 3, 4].map(() => out.reach('commit', 1))).toEqual(['session', null, 'connection', null]);
  expect(out.list).toMatchObject({ op: [PHASE, PHASE, PHASE], target: [0, 1, 1] });
});

it('counts only matching statements, and only once if the database is its own client', () => {
  const out = outbox();
  const faults = [armed({ ...reset, when: { ...when, statement: 'x' } }, 'commit', 2)];
  out.armedAt = () => faults;
  expect(
    [undefined, () => false, Boolean, Boolean].map((matches) => out.reach('commit', 0, matches)),
  ).toEqual([null, null, null, 'connection']);
});
