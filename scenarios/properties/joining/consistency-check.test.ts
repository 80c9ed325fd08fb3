import { describe, expect, it } from 'vitest';
import { blankJoinDurable } from '../../../core/controller/index.ts';
import { INCARNATION, JoinFixture, LEADER, NEWCOMER } from './testing/join-fixture.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { JoinFindings } from './join-findings.ts';

const fixture = (): JoinFixture => new JoinFixture();
const REFUSED = { outcome: 'refused', remedy: 'Wait.' } as const;

/** Returns the violations that result when the leader passes the new node's consistency check. */
function passing(b: JoinFixture): string[] {
  return b.logAudit('consistency').violated;
}

describe('the property join-rejects-misfits (S2.3, S2.8)', () => {
  it('passes if a node without conflicts passes the consistency check, or if the leader refuses the node', () => {
    const b = fixture().enterConsistencyStep().exchangeConsistency();
    expect(passing(b)).toEqual([]);
    expect(b.end().exercised.get('join-rejects-misfits')).toBe(1);
    const wrong = fixture().enterConsistencyStep('tls:nowhere.lockstep:1280').exchangeConsistency();
    expect(wrong.logAudit('consistency', REFUSED).violated).toEqual([]);
  });

  it("fails if the accepted address is not the node's own or belongs to a member", () => {
    expect(
      passing(fixture().enterConsistencyStep('tls:nowhere.lockstep:1280').exchangeConsistency()),
    ).toEqual(['join-rejects-misfits']);
    const member = 'tls:ctrl2.lockstep:1280';
    const same = fixture()
      .restartWith({ address: member })
      .saveJoinState(blankJoinDurable(INCARNATION))
      .enterConsistencyStep(member);
    expect(passing(same.exchangeConsistency())).toEqual(['join-rejects-misfits']);
  });

  it("uses the node's real settings, not its response", () => {
    const version = fixture().restartWith({ version: 'v3.0.0' }).saveJoinState(blankJoinDurable(INCARNATION));
    expect(passing(version.enterConsistencyStep().exchangeConsistency())).toEqual(['join-rejects-misfits']);
    const { discovery } = fixture().controller(NEWCOMER).fixed.settings;
    const elsewhere = fixture()
      .restartWith({ discovery: { ...discovery, deployment: 'test' } })
      .saveJoinState(blankJoinDurable(INCARNATION));
    expect(passing(elsewhere.enterConsistencyStep().exchangeConsistency())).toEqual(['join-rejects-misfits']);
  });

  it("fails if the accepted node's id belongs to a member", () => {
    const b = fixture().enterConsistencyStep();
    const { members } = b.controller(LEADER).raft.configuration;
    for (const layer of ['network', 'state'] as const) b.exchangeCheck(layer).logAudit(layer);
    b.ignoring('join-order').ignoring('joins-as-asked');
    b.setMembers([...members, { id: NEWCOMER, incarnation: 7, suffrage: 'learner' }]);
    b.enterConsistencyStep().sendCheck('consistency').respondToCheck('consistency');
    expect(passing(b)).toEqual(['join-rejects-misfits']);
  });

  it("fails if the accepted node sees a different cluster, but not if it sees the leader's", () => {
    expect(passing(fixture().enterConsistencyStep().exchangeConsistency(77))).toEqual([
      'join-rejects-misfits',
    ]);
    const { cluster } = fixture().controller(LEADER);
    expect(cluster).not.toBe(0);
    expect(passing(fixture().enterConsistencyStep().exchangeConsistency(cluster))).toEqual([]);
  });

  it('fails if the accepted node is about to bootstrap a cluster', () => {
    expect(passing(fixture().promiseBootstrap().enterConsistencyStep().exchangeConsistency())).toEqual([
      'join-rejects-misfits',
    ]);
  });
});

const JOB = 'ctrl1.state.membership.joining.leading.job';
const BOOTSTRAP = 'ctrl4.durable.membership.founding';

testCases(
  'judges only the response to the current consistency check',
  {
    'ctrl1.state': { raft: LEADING, fixed: { settings: { version: 'v2', discovery: {} } }, cluster: 1 },
    [JOB]: { join: 7, step: 'consistency', params: { node: 3, address: 'a' } },
    [BOOTSTRAP]: { decided: null, promised: { round: 1 } },
    from: 3,
    response: { kind: 'join-finding', join: 7, finding: { layer: 'consistency', clusterInView: 0 } },
    audit: { kind: 'join-audit', join: 7, node: 3, layer: 'consistency', outcome: 'passed' },
  },
  (s, bench) => {
    const check = bench.checker(JoinFindings);
    check.onSend(s.from, 0, partial(s.response));
    check.onDeliver(s.from, 0, partial(s.response));
    check.onNote(0, partial(s.audit));
  },
  [
    ['about to bootstrap', {}],
    [
      SILENT,
      { [`${BOOTSTRAP}.decided`]: {} },
      { [`${BOOTSTRAP}.promised.round`]: 0 },
      { 'ctrl1.state': undefined },
      { 'response.finding.layer': 'state' },
      { [`${JOB}.join`]: 8 },
      { [`${JOB}.step`]: 'state' },
      { [`${JOB}.params.node`]: 2 },
      { 'audit.join': 8 },
      { 'audit.node': 2 },
      { 'audit.layer': 'state' },
      { from: 0, 'audit.node': 0, [`${JOB}.params.node`]: 0 },
    ],
  ],
);
