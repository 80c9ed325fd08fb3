import { expect, it } from 'vitest';
import { EffectList, NOTE, PAUSE, RESPOND, RecordingOutbox, SEND, SET_TIMER } from './effects.ts';

it('holds the messages and responses of a step behind its pause, and keeps the order of all else', () => {
  const list = new EffectList();
  const out = new RecordingOutbox(list, ['a', 'b']);
  const fault = { kind: 'pause', node: 'a', for: 7, when: { on: 'clock', n: 1 } } as const;
  out.timers = ['wake'];
  out.armed = [{ fault, on: 'clock', messageKind: -1, left: 1 }];

  out.send(1, 'message');
  out.note('before');
  out.respond(5, 'response');
  out.setTimer(0, 2, 3);
  expect(out.takePause(() => 'app.js:1:1')).toBe(7);
  out.note('after');

  expect(list.op).toEqual([NOTE, SET_TIMER, PAUSE, SEND, RESPOND, NOTE]);
  expect(list.body).toEqual([
    'before',
    undefined,
    { fault, where: 'app.js:1:1' },
    'message',
    'response',
    'after',
  ]);
  expect({ min: list.min[1], max: list.max[1] }).toEqual({ min: 2, max: 3 });
  expect({ to: list.target[3], request: list.target[4] }).toEqual({ to: 1, request: 5 });
});
