import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import type { TimedFault } from '../../primitives/plan/fault-plan.ts';
import { MemberReader } from '../members/member-reader.ts';
import { BY_NAME, logOf, runCluster } from '../testing/scripted-cluster.ts';
import type { Timeline } from '../testing/scripted-cluster.ts';
import { voteLemmas } from './vote-lemmas.ts';

const leads = (term: unknown, others = {}) => ({ role: 'leader', term, ...others });
const applies = (index: number, command = 'x') => ({ applied: { index, command } });
const at = (seconds: number, fault: object) => ({ at: seconds * SECOND, fault });
const restart = (seconds: number, node: string, kind = 'crash') => at(seconds, { kind, node, for: SECOND });
const violated = (property: string, timelines: Timeline[], faults: TimedFault[] = []) =>
  runCluster(timelines, { faults, only: [property] }).violation !== null;

describe('one-leader-per-term', () => {
  it.each([
    ['two at once', true, [{ 1: leads(2) }, { 2: leads(2) }]],
    ['one after the other', true, [{ 1: leads(2), 2: { role: 'follower' } }, { 3: leads('2') }]],
    ['a leader that takes over a term', true, [{ 1: leads(2), 3: { term: 3 } }, { 2: leads(3) }]],
    ['overlapping leaders of two terms', false, [{ 1: leads(2) }, { 2: leads(3) }]],
    ['terms that no number tells apart', false, [{ 1: leads(2n ** 60n) }, { 2: leads(2n ** 60n + 1n) }]],
  ])('%s: %s', (_name, expected, timelines) => {
    expect(violated('one-leader-per-term', timelines)).toBe(expected);
  });
});

describe('equal-entries', () => {
  const list = (...commands: string[]) => ({
    applied: commands.map((command, at) => ({ index: at + 1, command })),
  });

  it.each([
    ['another command', true, [{ 1: applies(1) }, { 2: applies(1, 'y') }]],
    ['another command within a list', true, [{ 1: list('x', 'y', 'z') }, { 2: list('x', 'Y', 'z') }]],
    ['another command after a rollback', true, [{ 1: list('x', 'y'), 2: list('X') }]],
    ['other indexes', false, [{ 1: applies(1), 2: applies(3) }, { 2: applies(2, 'y') }]],
    [
      'another order of the fields',
      false,
      [{ 1: { applied: { index: 1, k: 1, v: 2 } } }, { 2: { applied: { v: 2, k: 1, index: 1n } } }],
    ],
  ])('%s: %s', (_name, expected, timelines) => {
    expect(violated('equal-entries', timelines)).toBe(expected);
  });

  it.each<[string, boolean, Timeline]>([
    ['one entry after the other', false, { 1: applies(1), 2: applies(2), 3: applies(1) }],
    ['an entry that skips another', true, { 1: applies(1), 2: applies(3) }],
    ['a first entry that skips another', true, { 1: applies(2) }],
    ['a rollback that skips one', true, { 1: applies(1), 2: applies(2), 3: applies(3), 4: applies(2) }],
    ['a log entry with data', true, { 1: { applied: { index: 3, term: 1, data: 'x' } } }],
    ['a checksum', false, { 1: { applied: { index: 3, term: 1, checksum: 0 } } }],
    ['the whole data', false, { 1: { applied: { index: 3, data: {} } } }],
    ['a list that follows a snapshot', false, { 1: { applied: [{ index: 3, command: 'x' }] } }],
  ])('%s leaves entries unchecked: %s', (_name, expected, timeline) => {
    const { monitorObligations: claims = [] } = runCluster([timeline, timeline], { only: ['equal-entries'] });
    expect(claims.some(({ text }) => text.includes('only the last'))).toBe(expected);
  });

  it('leaves nothing unchecked if a member restarts with the entry that it has applied last', () => {
    const applied = ({ second }: { second: number }) => applies(Math.min(second, 3)).applied;
    const { monitorObligations = [] } = runCluster([{}], {
      consensus: { ...BY_NAME, applied },
      faults: [restart(5, 'a')],
      only: ['equal-entries'],
    });
    expect(monitorObligations).toEqual([]);
  });
});

describe('leader-returns', () => {
  const isolated = [at(5, { kind: 'isolate', node: 'a' })];
  const long = { duration: 10 * MINUTE, only: ['leader-returns'] };
  const lateLeader = [{ 1: leads(2) }, { 2: { term: 2 }, 601: leads(3) }, { 2: { term: 2 } }];

  it('prolongs the run until a slow election has ended', () => {
    const { violation, virtualMicros } = runCluster([{ 100: leads(2) }, {}, {}]);

    expect(violation).toBeNull();
    expect(virtualMicros).toBe(100 * SECOND);
  });

  it('fails after 3 minutes, or after a longer recovery', () => {
    expect(runCluster([{}, {}, {}]).violation).toMatchObject({
      property: 'leader-returns',
      atMicros: 3 * MINUTE,
    });
    expect(runCluster([{ 200: leads(2) }, {}, {}], { recovery: 4 * MINUTE }).violation).toBeNull();
  });

  it('does not count a leader that the majority has left behind', () => {
    expect(violated('leader-returns', [{ 1: leads(2) }, { 3: { term: 3 } }, { 3: { term: 3 } }])).toBe(true);
    expect(violated('leader-returns', [{ 1: leads(2) }, { 3: { term: 2 } }, { 3: { term: 3 } }])).toBe(false);
  });

  it('does not count a leader in the minority', () => {
    expect(runCluster(lateLeader, { ...long, faults: isolated }).violation?.atMicros).toBe(185 * SECOND);
  });

  it.each([
    { kind: 'cut', link: { from: 'b', to: 'c' } },
    { kind: 'lossy', target: 'b', loss: 0.5 },
    { kind: 'slow', target: 'b', latency: [0, SECOND] },
    { kind: 'diskFull', node: 'b' },
    { kind: 'pause', node: 'b', for: 590 * SECOND },
    { kind: 'heal', target: { from: 'a', to: 'b' } },
  ])('expects no leader while the majority has the fault $kind', (fault) => {
    expect(runCluster(lateLeader, { ...long, faults: [...isolated, at(6, fault)] }).violation).toBeNull();
  });

  it('counts no learner towards a majority', () => {
    const timelines = [...lateLeader.slice(0, 2), { 0: { role: 'learner' } }];

    expect(runCluster(timelines, { ...long, faults: isolated }).violation).toBeNull();
  });

  it('measures a failover from the loss of the leader, and lets an objective limit it', () => {
    const timelines = [{ 1: leads(2) }, { 9: leads(3) }, {}];
    const faults = [at(2.5, { kind: 'pause', node: 'a', for: SECOND }), ...isolated];
    const objectives = { measures: { failoverMs: { max: '3s' } } };

    expect(runCluster(timelines, { faults }).measures.failoverMs).toMatchObject({ n: 1, max: 4000 });
    expect(runCluster(timelines, { faults, objectives }).violation?.property).toMatch(/^objective-/);
  });
});

describe('followers-catch-up', () => {
  const leader = { 1: leads(2), 2: applies(5) };

  it.each([
    ['a follower that stays behind', true, [leader, { 3: applies(5) }, { 3: applies(4) }]],
    ['a learner that stays behind', true, [leader, { 3: applies(5) }, { 3: { role: 'learner' } }]],
    ['a follower that no longer reports', true, [leader, { 3: applies(5) }, { 1: { role: null } }]],
    ['a follower that stays behind a late leader', true, [{ 50: leads(2, applies(5)) }, {}, {}]],
    ['a removed member', false, [leader, { 3: applies(5) }, { 3: { role: 'removed' } }]],
    ['a slow follower', false, [leader, { 3: applies(5) }, { 150: applies(6) }]],
    ['a leader that is behind a follower', false, [{ 1: leads(2) }, { 1: applies(5) }, {}]],
  ])('%s: %s', (_name, expected, timelines) => {
    expect(violated('followers-catch-up', timelines)).toBe(expected);
  });

  it('ends the run of a cluster whose followers are always one entry behind', () => {
    const busy = (lag: number) =>
      Object.fromEntries(Array.from({ length: 300 }, (_, n) => [n + 1 + lag, applies(n + 1)]));
    const { violation, virtualMicros } = runCluster([{ ...busy(0), 0: leads(2) }, busy(1), busy(1)]);

    expect(violation).toBeNull();
    expect(virtualMicros).toBe(31 * SECOND);
  });
});

describe('the lemmas', () => {
  const votes = (vote: string, others = {}) => ({ term: 2, vote, ...others });
  const [toB, toC] = [votes('b', { tells: 1 }), votes('c', { tells: 2 })];
  const twoVotes = { 1: toB, 8: toC };
  const candidate = (log: object[]) => ({ 1: { role: 'candidate', term: 2, vote: 'b', log } });
  const hasApplied = { 1: { log: logOf(1, 1), ...applies(2) } };
  const figure8 = (third: object[]) => [
    { 2: leads(4, { log: logOf(1, 2), ...applies(2) }) },
    { 1: { log: logOf(1, 3) } },
    { 1: { log: third } },
  ];

  it.each([
    ['terms-never-decrease', 'a lower term', true, [{ 1: { term: 3 }, 2: { term: 2 } }], []],
    ['terms-never-decrease', 'a term that a crash takes', false, [{ 1: { term: 3 } }], [restart(2.5, 'a')]],
    ['one-vote-per-term', 'a second vote', true, [{ 1: toB, 2: toC }, {}, {}], []],
    [
      'one-vote-per-term',
      'a vote that is sent later',
      true,
      [{ 1: votes('b'), 2: { tells: 1 }, 3: toC }, {}, {}],
      [],
    ],
    ['one-vote-per-term', 'a vote that was never sent', false, [{ 1: votes('b'), 2: toC }, {}, {}], []],
    [
      'one-vote-per-term',
      'a vote for the elected leader',
      false,
      [{ 1: toB, 3: toC }, {}, { 2: leads(2) }],
      [],
    ],
    ['one-vote-per-term', 'a vote of the leader', true, [{ 1: leads(2, { vote: 'a' }), 2: toC }, {}, {}], []],
    ['one-vote-per-term', 'a vote before a crash', true, [twoVotes, {}, {}], [restart(5.5, 'a')]],
    [
      'one-vote-per-term',
      'a vote before the loss of a disk',
      false,
      [twoVotes, {}, {}],
      [restart(5.5, 'a', 'diskWipe')],
    ],
    [
      'election-restriction',
      'a shorter log',
      true,
      [{ 0: { log: logOf(1, 1) }, 2: toB }, candidate(logOf(1))],
      [],
    ],
    ['election-restriction', 'an empty log', true, [{ 0: { log: logOf(1) }, 2: toB }, candidate([])], []],
    [
      'election-restriction',
      'a compacted log',
      false,
      [
        { 0: { log: logOf(1) }, 2: toB },
        { 0: applies(1), ...candidate([]) },
      ],
      [],
    ],
    [
      'election-restriction',
      'a shorter log of a later term',
      false,
      [{ 0: { log: logOf(1, 1) }, 2: toB }, candidate(logOf(2))],
      [],
    ],
    [
      'election-restriction',
      'a log that a snapshot has overtaken',
      false,
      [
        { 0: { log: logOf(1, 1) }, 2: toB },
        { 0: applies(5), ...candidate(logOf(1)) },
      ],
      [],
    ],
    [
      'election-restriction',
      "a voter's log that is truncated in the same step",
      false,
      [{ 0: { log: logOf(1, 1, 1) }, 2: { ...toB, log: logOf(1) } }, candidate(logOf(1, 1))],
      [],
    ],
    [
      'log-matching',
      'another predecessor',
      true,
      [{ 1: { log: logOf(1, 1, 3) } }, { 2: { log: logOf(1, 2, 3) } }],
      [],
    ],
    [
      'log-matching',
      'a tail that is not truncated',
      true,
      [{ 1: { log: logOf(1, 1, 1) }, 2: { log: logOf(1, 2, 1) } }],
      [],
    ],
    [
      'log-matching',
      'logs that diverge',
      false,
      [{ 1: { log: logOf(1, 1, 1) } }, { 2: { log: logOf(1, 2, 3).slice(1) } }],
      [],
    ],
    [
      'leader-completeness',
      'a leader with a shorter log',
      true,
      [hasApplied, { 2: leads(2, { log: logOf(1) }) }],
      [],
    ],
    [
      'leader-completeness',
      'a leader with a snapshot',
      false,
      [hasApplied, { 2: leads(2, { log: logOf(1, 1, 1).slice(2) }) }],
      [],
    ],
    [
      'leader-completeness',
      'a late leader of an old term',
      false,
      [{ 1: { ...hasApplied[1], term: 3 } }, { 2: leads(2, { log: logOf(1) }) }],
      [],
    ],
    ['leader-completeness', 'an entry of an older term on a majority', true, figure8(logOf(1, 2)), []],
    [
      'leader-completeness',
      'one that a newer entry protects',
      false,
      [{ 2: leads(4, { log: logOf(1, 2, 4), ...applies(2) }) }, ...figure8(logOf(1, 2, 4)).slice(1)],
      [],
    ],
  ])('%s, %s: %s', (property, _name, expected, timelines, faults) => {
    expect(violated(property, timelines, faults)).toBe(expected);
  });

  it.each([
    ['with an older term has saved nothing, and may have sent something else', 1, false],
    ['with the term of its vote has not saved that vote', 2, true],
  ])('a program that restarts %s', (_name, term, expected) => {
    const reader = new MemberReader(BY_NAME, ['a', 'b', 'c'], [0, 1, 2]);
    const { violation } = runCluster([{ 0: { term }, ...twoVotes }, {}, {}], {
      consensus: { role: BY_NAME.role, term: BY_NAME.term },
      properties: [voteLemmas(reader, { isRoutine: () => false, showsUnsaved: true })],
      faults: [restart(5.5, 'a')],
      only: ['one-vote-per-term'],
    });

    expect(violation !== null).toBe(expected);
  });
});
