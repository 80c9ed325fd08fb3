import { expect, it } from 'vitest';
import { trackUnboundMembers } from './bind-members.ts';
import { NOT_LEADING } from './leader-join-state.ts';
import { addressOf, contextOf } from './testing/test-context.ts';

/** Returns what a leader with the incarnation 9 does about its own node's unrecorded, committed member. */
function actionsFor(incarnation: number): readonly unknown[] {
  const actions: unknown[] = [];
  const out = {
    send: (_to: number, message: unknown) => actions.push(message),
    recordBound: (record: unknown) => actions.push(record),
  };
  const committed = [{ id: 3, incarnation, suffrage: 'voter', address: '', recorded: false }];
  trackUnboundMembers(NOT_LEADING, { ...contextOf(3, null, 7, 0, []), incarnation: 9, committed }, out);
  return actions;
}

it('a leader whose address is not in the log records it', () => {
  expect(actionsFor(9)).toEqual([{ node: 3, incarnation: 9, address: addressOf(3) }]);
});

it('a leader neither records nor binds an earlier incarnation of its own node', () => {
  expect(actionsFor(8)).toEqual([]);
});
