import { expect, it } from 'vitest';
import { always, defineSystem, run } from '../../sim/index.ts';
import { observerOf } from './system-run.ts';

it('claims the obligations that the wrapper of a system adds', () => {
  const process = { timers: [], start: () => 0, step: () => 0 };
  const inner = defineSystem({ nodes: { n1: process }, properties: [always('it holds', () => true)] });
  const obligations = () => [{ id: 'the cache', isMet: false, reason: 'because it was never hit' }];
  const system = { ...inner, obligations };
  const input = system.generate(1);
  const observer = observerOf({ system }, input, false);
  const { claims } = observer.findings(run({ ...system.build(input, true), watch: observer.watches }));
  expect(claims).toMatchObject([{ severity: 'gap', text: 'the cache, because it was never hit' }]);
});
