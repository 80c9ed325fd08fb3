import { expect, it } from 'vitest';
import type { Input, Outbox } from '../../../sim/index.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { ServiceKind } from './service-state.ts';
import { serviceProcess } from './service.ts';

const receive = (kind: string, from = 0, deployment = 'ours') => ({
  kind: 'receive',
  from,
  message: { kind, deployment },
});
const LOOKUP = receive('lookup');

/** Gives a service one input in each microsecond, and returns the addresses in each of its responses. */
function responsesOf(kind: ServiceKind, inputs: readonly object[]): string[] {
  const responses: string[] = [];
  const recording: Partial<Outbox<ClusterTypes>> = {
    setTimer: () => undefined,
    send(_to, message) {
      if (message.kind === 'lookup-answer')
        responses.push(message.contacts.map(({ address }) => address).join());
    },
  };
  const out = recording as Outbox<ClusterTypes>;
  const service = serviceProcess({
    kind,
    deployment: 'ours',
    addresses: ['a', 'b', 'c'],
    named: 2,
    lifetime: 4,
  });
  let state = service.start(3, { kind: 'blank' }, 1, 0, out);
  for (const [now, input] of inputs.entries())
    state = service.step(state, input as Input<ClusterTypes>, now, out);
  return responses;
}

it('lists each registered node of its deployment once, until its entry expires', () => {
  const registrations = [receive('register', 2), receive('register', 0), receive('register', 0)];
  expect(
    responsesOf('registry', [...registrations, LOOKUP, LOOKUP, receive('register', 1, 'theirs'), LOOKUP]),
  ).toEqual(['a,c', 'a', '']);
});

it('responds only to lookups of its deployment, as a DNS with its fixed list', () => {
  expect(
    responsesOf('dns', [receive('register', 2), receive('hello'), receive('lookup', 0, 'theirs'), LOOKUP]),
  ).toEqual(['a,b']);
});

it.each([
  ['stale', ['b,c']],
  ['partial', ['b']],
  ['missing', ['']],
  ['silent', []],
  ['wrong', ['a,ctrl2,tls:client1.lockstep:1280,tls:nobody.lockstep:1280']],
])('is %s until its timer fires', (lie, responses) => {
  const request = { kind: 'request', body: { kind: 'lie', lie, nodes: [1, 2], for: 2 } };
  expect(responsesOf('dns', [request, LOOKUP, { kind: 'timer', timer: 0 }, LOOKUP])).toEqual([
    ...responses,
    'a,b',
  ]);
});
