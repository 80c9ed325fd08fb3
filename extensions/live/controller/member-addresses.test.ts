import { expect, it } from 'vitest';
import type { ControllerState } from '../../../core/controller/index.ts';
import { neededMembers } from './member-addresses.ts';

/** Returns the state of controller 4, which has joined the members 1 and 2, and whose log lists `listed`. */
function joined(listed: readonly number[], removed = false): ControllerState {
  const configuration = {
    index: 0,
    members: listed.map((id) => ({ id, incarnation: 1, suffrage: 'voter' })),
  };
  const raft = {
    fixed: { self: 4 },
    durable: { removed, incarnation: 1, snapshot: { configuration } },
    commit: 0,
    configuration,
  };
  return { raft, membership: { joining: { target: { durable: { contacts: [1, 2, 4] } } } } } as never;
}

it.each([
  ['the members of its join while its log is empty', joined([]), [1, 2]],
  ['only those of its log once that lists it', joined([2, 3, 4]), [2, 3]],
  ['nobody after its removal', joined([2, 3], true), []],
])('a controller that has joined stays connected to %s', (_, state, expected) => {
  expect(neededMembers(state)).toEqual(expected);
});
