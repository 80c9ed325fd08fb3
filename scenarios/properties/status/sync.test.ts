import { describe, expect, it } from 'vitest';
import type { ControllerFixture } from '../testing/controllers.ts';
import { documented } from '../testing/controllers.ts';
import { startedControllers, records } from './testing/status-fixture.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { ActiveSync } from './sync.ts';

describe('the property active-sync', () => {
  const differs = (): ControllerFixture => {
    const fixture = startedControllers(documented, 'dynamic-threshold').makeLeader(2);
    return fixture.setOnline(0, 1, true);
  };
  const request = { kind: 'sync-request', nodes: [1], periodic: false, ages: [0] } as const;

  it('passes if a controller sends the sync request as soon as its view differs from the record, and counts as exercised', () => {
    const fixture = differs().send(0, 2, request);
    fixture.setOnline(1, 2, false).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('active-sync')).toBe(1);
  });

  it('fails if the request is sent later, about another node, or to another node', () => {
    const asks: readonly ((fixture: ControllerFixture) => ControllerFixture)[] = [
      (fixture) => fixture.setOnline(2, 0, true).send(0, 2, request),
      (fixture) => fixture.send(0, 2, { ...request, nodes: [2] }),
      (fixture) => fixture.send(0, 1, request),
      (fixture) => fixture.send(1, 2, request),
    ];
    for (const ask of asks) {
      const fixture = ask(differs());
      fixture.setOnline(2, 1, true);
      expect(fixture.violated).toEqual(['active-sync']);
    }
  });

  it('expects a new request after a leader change, and none from a leader or a node without one', () => {
    const fixture = differs().send(0, 2, request);
    fixture.raft(0, { leader: 1 }).setOnline(1, 2, false);
    expect(fixture.violated).toEqual(['active-sync']);
    const leaderless = startedControllers(documented, 'dynamic-threshold')
      .setOnline(0, 1, true)
      .setOnline(1, 2, false);
    expect(leaderless.violated).toEqual([]);
  });

  it("expects no request if the record agrees with the node's view", () => {
    const fixture = startedControllers(documented, 'dynamic-threshold', 'status-audit').makeLeader(2);
    fixture.applyRecords(0, records(undefined, true)).setOnline(0, 1, true).setOnline(1, 2, false);
    expect(fixture.violated).toEqual([]);
  });
});

const AGREED = 'state.raft.replica.machine.status.2';

testCases(
  'expects one request for each difference that has evidence',
  {
    state: {
      raft: LEADING,
      status: { view: null, peers: [undefined, undefined, { incarnation: 3, online: true, provenAt: 0 }] },
    },
    earlier: { kind: 'hello', nodes: [2] },
    resetBefore: 0,
    resetAfter: 0,
  },
  (s, bench) => {
    const sync = bench.checker(ActiveSync);
    sync.onSend(1, 0, partial(s.earlier));
    sync.onStop(s.resetBefore);
    sync.compare(1, partial(s.state));
    sync.onStop(s.resetAfter);
    bench.world.events += 1;
    sync.checkOverdue();
  },
  [
    [
      'active-sync',
      {},
      { 'earlier.kind': 'sync-request', resetBefore: 1 },
      { [AGREED]: { incarnation: 9, online: true } },
      { [AGREED]: { incarnation: 3, online: false } },
    ],
    [
      SILENT,
      { 'earlier.kind': 'sync-request' },
      { resetAfter: 1 },
      { 'state.raft.leader': 1 },
      { 'state.status.view': {} },
      { 'state.status.peers.2.provenAt': -1 },
    ],
  ],
);
