import { describe, expect, it } from 'vitest';
import { isShare } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';
import { runScenarioText } from '../../regressions/testing/run-scenario-text.ts';
import { runControllers } from '../../testing/run-controllers.ts';
import { PACE_PROPERTIES } from './properties.ts';

const ALL = PACE_PROPERTIES.map(({ id }) => id).join(', ');

/** Three controllers without faults, and lone writes of three clients, each of which stays with its own member. */
function loneWrites(forwarding: boolean): string {
  const writes = Array.from({ length: 18 }, (_, n) => {
    return `  - { at: ${15_000 + 1130 * n}ms, client: client${(n % 3) + 1}, put: { key: 0, value: ${n} } }`;
  });
  return `cluster: { nodes: 3, config: { controller: { forwarding: ${forwarding} } } }
network: { latency: 10ms }
disk: { latency: 1ms }
workload: { clients: 3, rate: 0/s }
duration: 40s
requests:
${writes.join('\n')}`;
}

/** A follower that returns with more entries to apply than one batch, between two faults. */
const BACKLOG = `cluster: { nodes: 3, config: { raft: { maxApplyBatch: 1, applyDelay: 5ms } } }
network: { latency: 10ms }
workload: { clients: 2, rate: 5/s }
duration: 30s
faults:
  - { at: 12s, isolate: '@follower', for: 2s }
  - { at: 25s, crash: '@leader', for: 1s }`;

/** A follower goes offline while a transfer waits for it to catch up, so Raft refuses the leader's proposal. */
const FAILED_TRANSFER = `cluster: { nodes: 3, config: { raft: { electionTimeout: 5s } } }
network: { latency: 10ms }
workload: { clients: 3, rate: 0/s }
duration: 30s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, pause: { node: ctrl2, for: 15s } }
  - { at: 15500ms, transfer: { to: ctrl2, via: ctrl1 } }
requests:
${[1, 2, 3].map((n) => `  - { at: 15100ms, client: client${n}, put: { key: 0, value: ${n} } }`).join('\n')}`;

/** A follower forwards an operator's request that its leader cannot complete. */
const LOST_REQUEST = `cluster: { nodes: 3, config: { raft: { electionTimeout: 5s } } }
network: { latency: 10ms }
workload: { clients: 2, rate: 5/s }
duration: 30s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, pause: { node: ctrl2, for: 15s } }
  - { at: 17s, transfer: { to: ctrl2, via: ctrl3 } }`;

function slowestWrite({ measures }: RunResult): number | undefined {
  const measure = measures['writeMs'];
  return measure === undefined || isShare(measure) ? undefined : measure.max;
}

describe('a write on an idle cluster, with 10 ms of latency and saves of 1 ms', () => {
  it.each([
    { where: 'at the leader', forwarding: false, milliseconds: 21 },
    { where: 'through a follower', forwarding: true, milliseconds: 41 },
  ])('takes $milliseconds ms $where', async ({ forwarding, milliseconds }) => {
    const result = await runControllers(loneWrites(forwarding), ALL);
    expect(result.violation).toBeNull();
    expect(slowestWrite(result)).toBe(milliseconds);
  });

  it.each([
    { bug: 'commit-waits-for-heartbeat', property: 'writes-are-prompt' },
    { bug: 'appends-sent-twice', property: 'no-needless-messages' },
    { bug: 'heartbeats-are-saved', property: 'no-needless-saves' },
  ])('violates $property with the bug $bug', async ({ bug, property }) => {
    const result = await runControllers(loneWrites(true), ALL, bug);
    expect(result.violation).toMatchObject({ property, evidence: [expect.any(Number)] });
    expect(result.violation?.since).toBeUndefined();
  });
});

describe('a backlog of committed entries', () => {
  it('is worked off in time', async () => {
    const result = await runControllers(BACKLOG, ALL);
    expect(result.violation).toBeNull();
  });

  it('violates work-gets-done before the next fault if it is left lying', async () => {
    const { violation } = await runControllers(BACKLOG, 'work-gets-done', 'apply-stalls-after-batch');
    expect(violation?.message).toContain('has not applied its committed entries');
    expect(violation?.since).toBeLessThan(25_000_000);
  });
});

describe('a status change that Raft has refused', () => {
  it('is proposed again in time', async () => {
    const result = await runControllers(FAILED_TRANSFER, ALL);
    expect(result.violation).toBeNull();
  });

  it('violates work-gets-done if it is left lying', async () => {
    const { violation } = await runControllers(
      FAILED_TRANSFER,
      'work-gets-done',
      'offline-write-not-retried',
    );
    expect(violation?.message).toContain('has not proposed the new status');
  });
});

it.each([
  { change: 'leader-saves-before-sending', keys: loneWrites(true) },
  { change: 'commits-are-announced', keys: loneWrites(true) },
  { change: 'forwarding-backs-off', keys: LOST_REQUEST },
])('the correct change $change keeps the guarantees', async ({ change, keys }) => {
  expect((await runControllers(keys, ALL, `correct/${change}`)).violation).toBeNull();
});

describe('a scenario', () => {
  it.each([
    { keys: '', checked: [] },
    { keys: 'properties: all\nexercise: [guarantee, replication]', checked: [] },
    { keys: 'exercise: [work-gets-done]', checked: ['work-gets-done'] },
    { keys: 'properties: [no-needless-saves]', checked: ['no-needless-saves'] },
  ])('with the keys "$keys" checks $checked of these properties', ({ keys, checked }) => {
    const text = `name: test\nsummary: a test\nduration: 1s\nrecovery: 0s\n${keys}`;
    const ids = runScenarioText('test.yaml', text, 1).properties.map(({ id }) => id);
    expect(ids.filter((id) => PACE_PROPERTIES.some((each) => each.id === id))).toEqual(checked);
  });
});
