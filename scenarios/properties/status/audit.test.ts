import { describe, expect, it } from 'vitest';
import type { StatusAudit } from '../../../core/controller/index.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import { documented } from '../testing/controllers.ts';
import { startedControllers, records } from './testing/status-fixture.ts';
import { patched } from '../../testing/patch.ts';
import { put } from '../testing/builders.ts';
import { LEADING, SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { StatusAudits } from './audit.ts';

describe('the property status-audit', () => {
  const audit = (node: number, before: StatusAudit['before'], after: StatusAudit['after']): StatusAudit => {
    return { number: 1, node, before, after, cause: 'observed', evidenceAge: 0 };
  };
  const bare = (): ControllerFixture => startedControllers(documented, 'active-sync');

  it('passes if the audit log has every change, including several in one step, and counts as exercised', () => {
    const fixture = bare().applyRecords(0, records(true), [audit(0, 'unknown', 'online')]);
    const second = [audit(0, 'online', 'offline'), audit(1, 'unknown', 'online')];
    fixture.applyRecords(0, records(false, true), second).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('status-audit')).toBe(2);
  });

  it.each([
    ['a change without a record', [true], []],
    ['a record without a change', [], [audit(0, 'unknown', 'online')]],
    ['a record of another change', [true], [audit(0, 'unknown', 'offline')]],
    ['a record of another controller', [true], [audit(1, 'unknown', 'online')]],
    ['a record of what was otherwise before', [true], [audit(0, 'offline', 'online')]],
  ] as const)('fails on %s', (_what, online, records_) => {
    const fixture = bare().applyRecords(0, records(...online), records_);
    expect(fixture.violated).toEqual(['status-audit']);
  });

  it('fails if one change has two audit records', () => {
    const fixture = bare().applyRecords(0, records(true), [audit(0, 'unknown', 'online')]);
    fixture.applyRecords(0, records(false), [audit(0, 'online', 'offline'), audit(0, 'online', 'offline')]);
    expect(fixture.violated).toEqual(['status-audit']);
  });

  it('allows a new member on the same node to start with an unknown status', () => {
    const fixture = bare().applyRecords(0, records(true), [audit(0, 'unknown', 'online')]);
    fixture.applyRecords(0, [{ online: false, incarnation: 77 }], [audit(0, 'unknown', 'offline')]);
    expect(fixture.violated).toEqual([]);
  });
});

const COMMAND = { kind: 'status', node: 0, incarnation: 1, online: true, cause: 'sync', evidenceAge: 5 };
const APPLIED = patched(LEADING, {
  'durable.log.entries.1': put(2, 1, 1),
  'durable.log.entries.2': { kind: 'command', command: COMMAND },
  replica: {
    applied: 4,
    machine: {
      status: [COMMAND],
      audited: 1,
      audit: [{}, { ...COMMAND, before: 'unknown', after: 'online' }],
    },
  },
});
const AUDIT = 'after.replica.machine.audit.1';
const misdated = { [`${AUDIT}.evidenceAge`]: 6 };

testCases(
  'compares only the new audit records with the applied commands',
  { node: 1, before: LEADING, after: APPLIED },
  (s, bench) => {
    const [before, after] = [s.before, patched(s.after, { 'role.kind': 'follower' })];
    bench.checker(StatusAudits).onStep(s.node, partial({ raft: before }), partial({ raft: after }), null);
  },
  [
    [
      SILENT,
      {},
      { 'after.replica.machine.audited': 3 },
      { 'before.replica.machine.audited': 2 },
      { ...misdated, 'before.replica.applied': 4 },
      { ...misdated, 'before.replica.applied': 0 },
    ],
    [
      'sync, with proof 6 µs old [0]',
      misdated,
      { ...misdated, 'before.replica.machine.status.0': { incarnation: 9, online: true } },
    ],
    ['repair, with proof 5 µs old []', { node: 0, [`${AUDIT}.cause`]: 'repair' }],
    [
      'seen online → online',
      {
        ...misdated,
        before: APPLIED,
        'before.replica.applied': 1,
        'before.replica.machine.audited': 0,
        [`${AUDIT}.before`]: 'online',
      },
    ],
    ['seen unknown → online', { 'before.replica.machine.status.0': { incarnation: 1, online: false } }],
    ['Expected records unknown; seen records online', { 'after.replica.machine.audited': 0 }],
  ],
);
