import { expect, it } from 'vitest';
import { manualWorld } from '../../testing/manual-world.ts';
import { withKnownHooks } from './known-hooks.ts';

it('rejects only the members that look like a hook, and names the first in alphabetical order', () => {
  const { view, report } = manualWorld();
  const create = (monitor: object) => () =>
    withKnownHooks({ name: '', properties: [], monitor: () => monitor }).monitor(view, report, new Set());
  expect(create({ online: 1, sessionId: 1, onStep: 1 })).not.toThrow();
  expect(create({ onTock: 1, onTick: 1 })).toThrow('a hook onTick');
});
