import { describe, expect, it } from 'vitest';
import { REPAIR } from '../../../core/controller/index.ts';
import type { StatusAudit, StatusCommand } from '../../../core/controller/index.ts';
import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import { documented } from '../testing/controllers.ts';
import { append } from '../testing/election.ts';
import { MS, SECOND, startedControllers, heartbeat, records } from './testing/status-fixture.ts';

type Cause = StatusCommand['cause'];
const PROOF = SECOND;
const PROPOSED = SECOND + 300 * MS;

/** Node 2 leads and sends status updates, and has a proof of life only from node 1. */
function led(): ControllerFixture {
  const fixture = startedControllers(
    documented,
    'active-sync',
    'dynamic-threshold',
    'newest-word',
    'status-audit',
  ).makeLeader(2);
  fixture.status(2, { view: { term: 1, online: [false, true, true] } });
  return fixture.peer(2, 1, { online: true, provenAt: PROOF });
}

/** Makes the leader append a change of a node's record, in a step that this input triggers. */
function appends(
  fixture: ControllerFixture,
  node: number,
  cause: Cause,
  evidenceAge: number,
  input: Input<ClusterTypes>,
  change: Partial<ReturnType<ControllerFixture['controller']>['status']> = {},
): ControllerFixture {
  const state = fixture.controller(2);
  const { term } = state.raft.durable;
  const command = { kind: 'status', node, incarnation: node + 1, online: true, cause, evidenceAge } as const;
  const log = append(state.raft, { kind: 'command', term, session: -1, sequence: 0, command });
  const raft = { ...state.raft, durable: { ...state.raft.durable, log } };
  const proposed: { online: boolean; at: number }[] = [];
  for (let id = 0; id < 3; id += 1) proposed.push({ online: true, at: PROPOSED });
  return fixture.release(2, { ...state, raft, status: { ...state.status, proposed, ...change } }, input);
}

const asks = (periodic: boolean): Input<ClusterTypes> => {
  return { kind: 'receive', from: 0, message: { kind: 'sync-request', nodes: [1], periodic, ages: [0] } };
};
const repairs: Input<ClusterTypes> = { kind: 'timer', timer: REPAIR };
const hears: Input<ClusterTypes> = { kind: 'receive', from: 1, message: heartbeat(1, 2, {}) };

describe('the property audit-reasons: the commands that a leader proposes', () => {
  it('passes if a status change has the correct cause and the correct age of the last proof of life', () => {
    const fixture = led();
    appends(fixture, 1, 'observed', PROPOSED - PROOF, hears);
    appends(fixture, 1, 'sync', PROPOSED - PROOF, asks(false));
    appends(fixture, 1, 'repair', PROPOSED - PROOF, asks(true));
    appends(fixture, 1, 'repair', PROPOSED - PROOF, repairs);
    appends(fixture, 1, 'elected', PROPOSED - PROOF, hears, { view: { term: 2, online: [] } });
    appends(fixture, 0, 'observed', -1, hears);
    appends(fixture, 2, 'observed', 0, hears).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('audit-reasons')).toBe(7);
  });

  it.each([
    ['observed', asks(false)],
    ['sync', asks(true)],
    ['repair', asks(false)],
    ['sync', hears],
    ['elected', hears],
    ['observed', repairs],
  ] as const)('fails if the cause %s is recorded as a different one', (cause, input) => {
    expect(appends(led(), 1, cause, PROPOSED - PROOF, input).violated).toEqual(['audit-reasons']);
  });

  it('fails if the first check after an election is recorded as an ordinary observation', () => {
    const fixture = appends(led(), 1, 'observed', PROPOSED - PROOF, hears, { view: { term: 2, online: [] } });
    expect(fixture.violated).toEqual(['audit-reasons']);
  });

  it.each([
    [1, 0],
    [1, PROPOSED - PROOF + 1],
    [0, 0],
    [2, 1],
  ])('fails if the age of the last proof of life of node %i is wrongly given as %i', (node, age) => {
    expect(appends(led(), node, 'observed', age, hears).violated).toEqual(['audit-reasons']);
  });
});

describe('the property audit-reasons: the audit log', () => {
  const applies = (change: Partial<StatusAudit>): ControllerFixture => {
    const fixture = appends(led(), 1, 'observed', PROPOSED - PROOF, hears);
    const { raft } = fixture.controller(2);
    const audit: StatusAudit = {
      number: 1,
      node: 1,
      before: 'unknown',
      after: 'online',
      cause: 'observed',
      evidenceAge: PROPOSED - PROOF,
      ...change,
    };
    const { replica } = raft;
    const machine = { ...replica.machine, status: records(undefined, true), audit: [audit], audited: 1 };
    const applied = raft.durable.log.baseIndex + raft.durable.log.length;
    return fixture.raft(2, { replica: { ...replica, applied, machine } });
  };

  it('passes if an audit record has the cause of its command', () => {
    const fixture = applies({});
    fixture.end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('audit-reasons')).toBe(2);
  });

  it('fails if an audit record has a different cause or evidence age', () => {
    expect(applies({ cause: 'repair' }).violated).toEqual(['audit-reasons']);
    expect(applies({ evidenceAge: 0 }).violated).toEqual(['audit-reasons']);
  });
});
