import { describe, expect, it } from 'vitest';
import { partial } from '../testing/checker-cases.ts';
import { SharedRequests } from './shared-requests.ts';

const isFirst = (cluster: number): boolean => cluster === 1;
const isSecond = (cluster: number): boolean => cluster === 2;

describe("an operator's request that the second cluster has served", () => {
  const done = { kind: 'operated', tag: 1, outcome: { kind: 'done', index: 3, unchanged: false } } as const;
  const unknown = { outcome: { kind: 'refused', refusal: { code: 'TIMEOUT' } } };

  /** Node 0, which belongs to this cluster, has received request 7, and has forwarded it to the second cluster. */
  function forwardedFrom(cluster: number): SharedRequests {
    const requests = new SharedRequests();
    requests.onRequest(
      { node: 0, id: 7, body: partial({ kind: 'operate' }), origin: -1, sentAt: 0 },
      cluster,
    );
    const forwarding = { pending: [{ request: 7, cluster: 2 }] };
    requests.onStep(0, partial({ raft: {}, membership: { operating: { forwarding } } }));
    return requests;
  }

  it('is confirmed only for that cluster if a blank node has forwarded it', () => {
    expect(forwardedFrom(0).responseFor(isSecond, 0, 7, done)).toBe(done);
    expect(forwardedFrom(0).responseFor(isFirst, 0, 7, done)).toMatchObject(unknown);
  });

  it('counts as a confirmation in the first cluster if a member of that has forwarded it', () => {
    expect(forwardedFrom(1).responseFor(isFirst, 0, 7, done)).toBe(done);
  });

  it('has an unknown outcome for the first cluster if its member has become blank meanwhile', () => {
    const requests = forwardedFrom(1);
    requests.onUnbound(0);
    expect(requests.responseFor(isFirst, 0, 7, done)).toMatchObject(unknown);
  });
});

it('attributes a read to the cluster whose response a balancer has passed on', () => {
  const [balancer, client] = [5, 4];
  const answer = { kind: 'answer', tag: 1, index: 3, answer: 9 } as const;
  const forwarded = { ...answer, tag: 2 };
  const requests = new SharedRequests();
  requests.setSource(answer, 2);
  requests.onClientDeliver(balancer, answer);
  requests.onClientSend(balancer, forwarded);
  requests.onClientDeliver(client, forwarded);
  const read = { kind: 'outcome', status: 'read', index: 3, value: 9 } as const;
  expect(requests.responseFor(isSecond, client, 7, read)).toBe(read);
  expect(requests.responseFor(isFirst, client, 7, read)).toEqual({ kind: 'outcome', status: 'done' });
});
