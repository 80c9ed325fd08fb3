import { describe, expect, it } from 'vitest';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { follower, asLeader, preparedDisk, voters } from '../testing/builders.ts';
import { changeCoverage } from './changes.ts';

type Request = ClusterTypes['Request'];

/** Makes a node lead with its configuration at `index` and its commit index at 3. */
function leads(b: MonitorFixture, node: number, index: number): MonitorFixture {
  const state = asLeader(follower(node, preparedDisk(node)), [1, 1, 1]);
  return b.step(node, { ...state, commit: 3, configuration: { index, members: voters(3), removed: [] } });
}

const fixture = (index: number): MonitorFixture =>
  leads(new MonitorFixture(changeCoverage()).startAll(), 0, index);
const raced = (b: MonitorFixture): number => b.exercised.get('changes-raced') ?? 0;
const rivals = (b: MonitorFixture): number => b.exercised.get('configurations-raced') ?? 0;

const change: Request = { kind: 'change', tag: 1, change: { kind: 'remove', id: 2 } };
const join: Request = { kind: 'join', tag: 1, node: 4, address: 'x', suffrage: 'voter' };
const operate: Request = { kind: 'operate', tag: 1, wish: { verb: 'remove', node: 2 } };
const transfer: Request = { kind: 'operate', tag: 1, wish: { verb: 'transfer-leadership', to: null } };
const read: Request = { kind: 'read', tag: 1, query: { kind: 'get', key: 0 } };

describe('the coverage property changes-raced', () => {
  it.each([change, join, operate])(
    'is reached when a request arrives during an uncommitted change: $kind',
    (operation) => {
      const b = fixture(4);
      b.request(0, operation);
      expect(raced(b)).toBe(1);
    },
  );

  it('is reached when a controller forwards the request', () => {
    const operation = { verb: 'remove', node: 2 } as const;
    const ask = { kind: 'operate-ask', ask: 1, term: 1, firstLeader: 0, wish: operation } as const;
    expect(raced(fixture(4).deliver(1, 0, ask))).toBe(1);
    expect(raced(fixture(3).deliver(1, 0, ask))).toBe(0);
    const question = { node: 4, address: 'x', suffrage: 'voter' } as const;
    expect(raced(fixture(4).deliver(1, 0, { kind: 'join-ask', ask: 1, term: 1, question, disk: 5 }))).toBe(1);
  });

  it('is not reached if the last change is committed, or the recipient does not lead', () => {
    const b = fixture(3);
    b.request(0, change);
    b.request(1, change);
    expect(raced(b)).toBe(0);
  });

  it('is not reached by other kinds of request', () => {
    const b = fixture(4);
    b.request(0, transfer);
    b.request(0, read);
    const operation = { verb: 'transfer-leadership', to: null } as const;
    b.deliver(1, 0, { kind: 'operate-ask', ask: 1, term: 1, firstLeader: 0, wish: operation });
    expect(raced(b)).toBe(0);
  });
});

describe('the coverage property configurations-raced', () => {
  const appends = (b: MonitorFixture, node: number, committed = false): MonitorFixture =>
    b.note(node, {
      kind: 'configuration',
      configuration: { index: 4, members: voters(3), removed: [] },
      committed,
    });

  it('is reached when two leaders each have an uncommitted configuration', () => {
    expect(rivals(appends(leads(fixture(4), 1, 4), 1))).toBe(1);
  });

  it("is not reached if the other leader's configuration is committed, or that leader is down", () => {
    expect(rivals(appends(leads(fixture(3), 1, 4), 1))).toBe(0);
    expect(rivals(appends(leads(fixture(4), 1, 4).stop(0), 1))).toBe(0);
  });

  it('is not reached if a follower receives the configuration, or it is committed', () => {
    expect(rivals(appends(fixture(4), 1))).toBe(0);
    expect(rivals(appends(leads(fixture(4), 1, 4), 1, true))).toBe(0);
  });
});
