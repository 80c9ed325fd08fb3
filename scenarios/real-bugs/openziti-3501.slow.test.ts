import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe("OpenZiti #3501, #2683: after a snapshot or a restart, a controller's members differ from those of its Raft", () => {
  it.each([1, 2, 3, 4, 5])(
    'a member learned from a snapshot is still known after all controllers restart (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          nodes: 3,
          spares: 1,
          raft: '{ snapshotThreshold: 3, trailingLogs: 0, electionTimeout: 3s, heartbeatTimeout: 2s }',
          workload: '{ clients: 2, rate: 4/s }',
          duration: '150s',
          faults: [
            '{ at: 10s, crash: ctrl3, for: 30s }',
            '{ at: 12s, start: ctrl4 }',
            // Restart one controller while each configuration entry is being saved.
            '{ at: 12s, crash: ctrl2, for: 1s, onSave: 3 }',
            '{ at: 70s, crash: ctrl1, for: 2s }',
            '{ at: 70s, crash: ctrl2, for: 3s }',
            '{ at: 70s, crash: ctrl3, for: 4s }',
            '{ at: 70s, crash: ctrl4, for: 5s }',
            '{ at: 100s, remove: ctrl4 }',
            '{ at: 115s, crash: ctrl3, for: 3s }',
          ],
        },
        seed,
      );
      const four = ['ctrl1', 'ctrl2', 'ctrl3', 'ctrl4'];
      run.until(60);
      expect(run.notes.some(({ at, node, note }) => at > 40e6 && node === 'ctrl3' && isInstall(note))).toBe(
        true,
      );
      for (const name of four) expect(run.configurationOf(name), name).toEqual(four);
      run.until(76);
      expect(run.up).toEqual(four);
      // Each controller recovers the member from its own disk: the snapshot and the rest of the log.
      for (const name of four) expect(run.configurationOf(name), name).toEqual(four);
      run.until(99);
      for (const name of four) expect(run.membersOf(name), name).toEqual(four);
      run.until(140);
      const three = four.slice(0, 3);
      for (const name of three) expect(run.configurationOf(name), name).toEqual(three);
      run.end('snapshot-configuration', 'listed-members', 'membership-events', 'configuration-discipline');
    },
  );
});

function isInstall(note: { readonly kind: string }): boolean {
  return note.kind === 'snapshot-installed';
}
