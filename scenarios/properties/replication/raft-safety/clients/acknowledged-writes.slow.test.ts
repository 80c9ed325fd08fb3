import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../../sim/index.ts';
import { runScenarioText } from '../../../../regressions/testing/run-scenario-text.ts';

const SURVIVES =
  'Keep the data of each node on storage that survives a restart. After a disk is lost, remove the member and let it join again before the next disk is lost.';

/** Runs plain members or controllers with a fixed fault plan and a client that writes. */
function runOf(cluster: string, faults: readonly string[], system = 'raft'): RunResult {
  const text = `
name: disks
summary: disks are lost while clients write
system: ${system}
cluster: { ${cluster} }
workload: { clients: 2, rate: 5/s }
duration: 2m
faults:
${faults.map((fault) => `  - ${fault}`).join('\n')}
`;
  return runScenarioText('disks.yaml', text, 1);
}

const wiped = (at: number, node: string): string => `{ at: ${at}s, diskWipe: { node: ${node}, for: 5s } }`;

/** The operator replaces the disk: the member is removed, and joins again as a new member. */
const replaced = (at: number, node: string): readonly string[] => [
  wiped(at, node),
  `{ at: ${at + 6}s, remove: ${node} }`,
  `{ at: ${at + 10}s, join: { node: ${node} } }`,
];

describe('the loss of acknowledged writes is a violation', () => {
  it.each(['raft', 'controllers'])('when a rolling restart of %s keeps no disk', (system) => {
    const plan = [wiped(20, 'ctrl1'), wiped(50, 'ctrl2'), wiped(80, 'ctrl3')];
    const { verdict, violation } = runOf('nodes: 3', plan, system);
    expect(verdict).toBe('violated');
    expect(violation?.property).toBe('acknowledged-is-durable');
    expect(violation?.message).toMatch(
      /^\d+ acknowledged writes are lost: the disks of ctrl1, ctrl2 and ctrl3 were lost\. /,
    );
    expect(violation?.message).toContain(SURVIVES);
    expect(violation?.seen).toBe('none');
  });

  it.each(['diskWipe', 'diskCorrupt'])(
    'when two of three disks are lost (%s) and the remaining one is not a majority',
    (kind) => {
      const plan = [wiped(20, 'ctrl1'), wiped(50, 'ctrl3')].map((fault) => fault.replace('diskWipe', kind));
      const { violation } = runOf('nodes: 3', plan);
      expect(violation?.property).toBe('acknowledged-is-durable');
      expect(violation?.message).toMatch(
        /^\d+ acknowledged writes can no longer be served, because ctrl2 is not a majority: the disks of ctrl1 and ctrl3 were lost\. /,
      );
      expect(violation?.expected).toBe('at least 2 of the voters ctrl1, ctrl2 and ctrl3 with their data');
      expect(violation?.seen).toBe('ctrl2');
    },
  );

  it('when the only node loses its disk', () => {
    const { violation } = runOf('nodes: 1', [wiped(20, 'ctrl1')]);
    expect(violation?.property).toBe('acknowledged-is-durable');
    expect(violation?.message).toMatch(/^\d+ acknowledged writes are lost: the disk of ctrl1 was lost\. /);
  });

  it('when the nodes bootstrap a new cluster on their blank disks', () => {
    const founding = 'nodes: 3, starts: 0s..2s, config: { discovery: { bootstrapExpect: 3 } }';
    const plan = ['ctrl1', 'ctrl2', 'ctrl3'].map((node) => wiped(40, node));
    const { violation } = runOf(founding, plan, 'controllers');
    expect(violation?.property).toBe('acknowledged-is-durable');
    expect(violation?.message).toContain('the disks of ctrl1, ctrl2 and ctrl3 were lost');
  });
});

describe('no acknowledged write is lost', () => {
  const held = ({ violation, properties }: RunResult): void => {
    expect(violation).toBeNull();
    const { exercised = 0 } = properties.find(({ id }) => id === 'acknowledged-is-durable') ?? {};
    // Fewer than half as many writes are acknowledged before the last disk is lost.
    expect(exercised).toBeGreaterThan(300);
  };

  it('when two of three disks are lost after the operator has removed both nodes', () => {
    const removals = ['{ at: 10s, remove: ctrl1 }', '{ at: 20s, remove: ctrl2 }'];
    held(runOf('nodes: 3', [...removals, wiped(40, 'ctrl1'), wiped(60, 'ctrl2')]));
  });

  it('when two of five disks are lost and a majority remains', () => {
    held(runOf('nodes: 5', [wiped(20, 'ctrl1'), wiped(50, 'ctrl2')]));
  });

  it.each(['raft', 'controllers'])('when the operator replaces every disk of %s in turn', (system) => {
    const plan = [...replaced(20, 'ctrl1'), ...replaced(50, 'ctrl2'), ...replaced(80, 'ctrl3')];
    held(runOf('nodes: 3', plan, system));
  });

  it('when nothing was acknowledged', () => {
    const text = `
name: unused
summary: all disks of a cluster are lost that no client has used
cluster: { nodes: 1 }
workload: { clients: 0 }
duration: 30s
faults: [{ at: 10s, diskWipe: { node: ctrl1, for: 5s } }]
`;
    expect(runScenarioText('unused.yaml', text, 1).violation).toBeNull();
  });
});
