import { expect, it } from 'vitest';
import { EffectList, RecordingOutbox } from '../world/state/effects.ts';
import { endingsOf } from './endings.ts';
import { NOT_SET } from './parts.ts';

it('lists a crash at each save that follows another effect, and ends at a halt', () => {
  const out = Object.assign(new RecordingOutbox(new EffectList(), ['a']), { timers: ['x', 'y'] });
  const node = {
    node: 0,
    state: 'up',
    disk: { kind: 'blank' as const },
    timers: [NOT_SET, 3],
    starts: 1,
    requestCount: 0,
  };
  out.save(1);
  out.save(2);
  out.note('');
  out.setTimer(0, 1, 7);
  out.clearTimer(1);
  out.respond(4, 'r');
  out.save(3);
  const outputs = [{ request: 4, payload: 'r' }];
  const down = (durable: number) => ({ state: undefined, disk: { durable }, timers: [NOT_SET, NOT_SET] });
  const crashes = [
    { condition: down(1), outputs: [], crashAtSave: 2 },
    { condition: down(2), outputs, crashAtSave: 3 },
  ];
  expect(endingsOf(node, out.list, true)).toMatchObject([
    { condition: { state: 'up', disk: { durable: 3 }, timers: [7, NOT_SET] }, outputs, crashAtSave: 0 },
    ...crashes,
  ]);
  out.halt('');
  out.send(0, '');
  expect(endingsOf(node, out.list, true)).toMatchObject([
    { condition: down(3), outputs, crashAtSave: 0 },
    ...crashes,
  ]);
});
