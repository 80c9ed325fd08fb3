import { expect, it } from 'vitest';
import { checkBindingTimeouts, trackUnboundMembers } from './bind-members.ts';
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

it('a leader retries the removal of an unbound member only while its id belongs to that incarnation', () => {
  const changesWith = (incarnation: number) => {
    const changes: unknown[] = [];
    const out = {
      requestChange: (_by: string, _ticket: number, change: unknown) => changes.push(change),
      send() {},
    };
    const unbound = [{ node: 3, ticket: 2 ** 40, deadline: 0, retryAt: 0, address: null, failure: 'late' }];
    const active = [{ id: 3, incarnation, suffrage: 'learner', address: '', recorded: false }];
    checkBindingTimeouts(
      { ...NOT_LEADING, unbound },
      { ...contextOf(0, null, 7, 0, []), ready: true, active },
      out,
    );
    return changes;
  };
  expect([2 ** 40, 2 ** 41].map(changesWith)).toEqual([[{ kind: 'remove', id: 3 }], []]);
});
