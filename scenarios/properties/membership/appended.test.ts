import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { voters } from '../testing/builders.ts';
import { LEADING } from '../testing/checker-cases.ts';
import { appendedIn } from './appended.ts';

const REPLACED = { 'configuration.members.2.incarnation': 9 };

it('takes another incarnation of a node for an addition and a removal', () => {
  expect(appendedIn(LEADING, patched(LEADING, REPLACED))).toMatchObject({
    added: [{ ...voters(3)[2], incarnation: 9 }],
    removed: [voters(3)[2]],
  });
});

it.each<[Patch, Patch]>([
  [{}, { commit: 2 }],
  [{ 'role.kind': 'candidate' }, REPLACED],
  [{}, { ...REPLACED, 'role.kind': 'follower' }],
  [{}, { ...REPLACED, 'durable.term': 9 }],
])('finds no appended configuration in a step from %j to %j', (before, after) => {
  expect(appendedIn(patched(LEADING, before), patched(LEADING, after))).toBeNull();
});
