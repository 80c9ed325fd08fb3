import { describe, expect, it } from 'vitest';
import { runWithoutFaults, oneCluster, outcomeOf, suffrageOf, labelOf } from './testing/directed.ts';
import type { JoinNetwork } from './testing/join-network.ts';
import { recover, unfinished } from './testing/schedule.ts';

/**
 * Runs a join in which a node crashes just before the effect with this number, and returns whether the crash
 * happened.
 */
function crashedAt(
  effect: number,
  downSeconds: number,
): { readonly net: JoinNetwork; readonly crashed: boolean } {
  const net = oneCluster();
  net.crashAfter = effect;
  net.requestJoin(1, 3, 'voter');
  runWithoutFaults(net, 2);
  const crashed = net.nodes.some((node) => !node.alive);
  net.crashAfter = Infinity;
  runWithoutFaults(net, downSeconds);
  for (const node of net.nodes) net.restart(node.id);
  runWithoutFaults(net, 1);
  return { net, crashed };
}

describe('S2.5: a crash before any single effect of a join, on whichever node performs it', () => {
  for (const seconds of [0, 3]) {
    it(`leaves the node either joined or unchanged, when the crashed node restarts after ${2 + seconds} s`, () => {
      let crashes = 0;
      let effect = 0;
      for (let crashed = true; crashed; effect += 1) {
        const run = crashedAt(effect, seconds);
        crashed = run.crashed;
        if (crashed) crashes += 1;
        recover(run.net);
        expect(unfinished(run.net), `crash before effect ${effect}`).toBeNull();
        // Repeating the request is safe, and completes the join.
        const again = run.net.requestJoin(2, 3, 'voter');
        runWithoutFaults(run.net, 4);
        expect(labelOf(outcomeOf(run.net, again)), `crash before effect ${effect}`).toMatch(
          /^(joined|repeated)$/,
        );
        expect(suffrageOf(run.net, 3)).toBe('voter');
      }
      expect(crashes).toBeGreaterThan(30);
    });
  }
});
