import { expect, it } from 'vitest';
import { CLUSTER_STATES } from '../../../nodes/raft-cluster/states.ts';
import { PROTOCOLS } from './protocols.ts';

const steps = Object.values(PROTOCOLS).flatMap((protocol) => protocol.map(({ state }) => state));

it('each step of a protocol is a state of the cluster', () => {
  expect(steps.filter((state) => !CLUSTER_STATES.has(state))).toEqual([]);
});

it('each message of the protocols is a step of one of them', () => {
  const messagesOf = (states: string[]) =>
    new Set(states.flatMap((state) => (CLUSTER_STATES.get(state) as { message?: string }).message ?? []));
  expect(messagesOf(steps)).toEqual(messagesOf([...CLUSTER_STATES.keys()]));
});
