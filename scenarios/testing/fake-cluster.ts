import { SECOND } from '../../sim/index.ts';
import { FindingContext } from '../observers/facts/facts.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { voters } from '../properties/testing/builders.ts';
import { FakeWorld } from '../properties/testing/fake-world.ts';
import { patched } from './patch.ts';
import type { Patch } from './patch.ts';

/** A run of five controllers with the default settings, and without faults. */
export const CALM_RUN = generateRun(
  { name: 'calm', summary: 'Nothing happens.', system: 'controllers', duration: [SECOND, SECOND] },
  1,
);

/**
 * A world with five running controllers and a client. The controllers are the voters of cluster 1, and have only the
 * state that observers read. `run` changes {@link CALM_RUN}.
 */
export class FakeCluster extends FakeWorld {
  readonly facts: FindingContext;

  constructor(run: Patch = {}) {
    super(5, 1);
    this.facts = new FindingContext(this, patched(CALM_RUN, run));
    for (const { id, incarnation } of voters(5)) {
      Object.assign(this.node(id), { up: true, starts: 1 });
      this.change([id], {
        cluster: 1,
        settled: 0,
        'fixed.settings': { preferredLeader: false, discovery: { bootstrapExpect: 0 } },
        status: { view: null, leaderReport: null, peers: [] },
        leaderless: { since: -1, leaderSeenAt: -1, level: 'warning' },
        raft: {
          fixed: { self: id },
          role: { kind: 'follower' },
          commit: 9,
          replica: { machine: { status: [] } },
          durable: { incarnation, term: 1, removed: false },
          configuration: { index: 1, members: voters(5), removed: [] },
        },
      });
    }
  }

  /** Patches the states of these nodes. */
  change(nodes: readonly number[], patch: Patch): this {
    for (const node of nodes) this.node(node).state = patched(this.state(node), patch);
    return this;
  }

  /** Takes these nodes down. */
  stop(...nodes: readonly number[]): this {
    for (const node of nodes) Object.assign(this.node(node), { up: false, state: undefined });
    return this;
  }
}
