import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { validateAccept } from './accepted-failure.ts';
import { UNHANDLED_EVENT, failureSignature } from './failure-signature.ts';

const SERVERS = ['alice', 'bob', 'eu.west-1', 'c', 'bobby'];
const instances = [SERVERS, ['web', 'api']];
const ROLES = ['leads term 3', 'is a follower', 'is down'];

const signature = (message: string, more = {}, places?: string) =>
  failureSignature({ property: 'p', node: null, message, ...more }, { instances, places });

/** The roles of three to five servers, in the order of the servers. */
const clusters = fc.array(fc.constantFrom(...ROLES), { minLength: 3, maxLength: SERVERS.length });

function signatureOfCluster(roles: string[], blamed: string, lastSeparator: string) {
  const clauses = roles.map((role, at) => `${SERVERS[at]} ${role}`);
  const message = `No write succeeds: ${clauses.slice(0, -1).join(', ')}${lastSeparator}${clauses.at(-1)}.`;
  return signature(message, { node: blamed });
}

it('two failures are one kind exactly if each role has no, one or several members in both', async () => {
  const census = (roles: string[]) =>
    ROLES.map((role) => Math.min(2, roles.filter((each) => each === role).length)).join();
  const failures = fc.tuple(
    clusters,
    fc.constantFrom(...SERVERS),
    fc.constantFrom(', ', ' and ', ', and ', '; '),
  );
  await fc.assert(
    fc.property(failures, failures, (one, other) => {
      const isOneKind = signatureOfCluster(...one) === signatureOfCluster(...other);
      expect(isOneKind).toBe(census(one[0]) === census(other[0]));
    }),
    { seed: 1, numRuns: 500 },
  );
});

it('nodes that run different code stay apart', () => {
  const kinds = ['alice', 'web', 'db'].flatMap((node) => [
    signature(`${node} hangs`),
    signature('hangs', { node }),
  ]);
  expect(new Set(kinds).size).toBe(kinds.length);
});

it('masks a name beside punctuation, but not inside a word', () => {
  expect(signature('bob:8080 refuses (bobby) to bobsleigh')).toBe(
    'p | all | alice#:# refuses (alice#) to bobsleigh',
  );
});

it('failures with the same message and different causes stay apart', () => {
  const withCause = (cause: string) => signature('It has not recovered.', { cause });
  expect(withCause('bob has 3 of 7')).toBe(withCause('c has 10 of 12'));
  expect(withCause('bob has 3 of 7')).not.toBe(withCause('bob has no leader'));
});

it.each([
  ['decide2 (lock.ts:12:5), called by step (lock.ts:40:9)', 'p | all | no index | in decide'],
  ['raft.(*server).loop.func1 (server.go:12)', 'p | all | no index | in raft.(*server).loop.func'],
  ['lock.ts:12:5, called by step (lock.ts:40:9)', 'p | all | no index'],
])('an error at %s has the function that has thrown it', (places, expected) => {
  expect(signature('no index', {}, places)).toBe(expected);
});

it('the option accept takes the signature of any message', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...'ab1 |#,.\n{}ü') }), (message) => {
      expect(validateAccept([{ failure: signature(message), reason: 'known' }])).toBeNull();
    }),
    { seed: 2, numRuns: 200 },
  );
});

it("does not take the article in the text of an unhandled event for the node 'a'", () => {
  const violation = { property: 'no-crash', node: 'a', message: `${UNHANDLED_EVENT}, of the socket to b` };
  expect(failureSignature(violation, { instances: [['a', 'b']] })).toBe(
    "no-crash | a | an 'error' event without a listener, of the socket to a#",
  );
});
