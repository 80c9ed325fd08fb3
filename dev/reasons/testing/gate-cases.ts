import * as fc from 'fast-check';
import { onTestFinished } from 'vitest';
import { gate } from '../../../gates/gate.ts';
import { faultPlans } from '../../../gates/plan/fault-plans.ts';
import { seeds } from '../../../gates/plan/world-profiles.ts';
import { counterSystem } from '../../../gates/testing/counter-system.ts';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import type { AcceptedFailure, FaultPlan, ProcessTypes, PropertyFamily } from '../../../sim/index.ts';
import { Project, counter as countingServer, counting } from '../../../runner/upgrade/testing/project.ts';
import { runGate } from '../../../gates/system/system-gate.ts';

/* Gates with a mistake. Each requires a complete result, and so throws its summary. */

type GateCase = (accept: readonly AcceptedFailure[]) => unknown;

const STRICT = { runs: 8, requireComplete: true };
const PLANS = { nodes: ['counter'], span: 60 * SECOND, kinds: ['crash'] };

function overSystem(options: object): GateCase {
  return async (accept) => {
    const counter = { timers: [], start: () => 0, step: () => 1 };
    const properties = [always('p', ({ now }) => now >= 0)];
    const system = defineSystem({ nodes: { counter }, properties, accept });
    const location = { file: 'dev/reasons/reasons.long.test.ts', test: 'reason' };
    const overrides = { replay: null, seed: null, runs: null, shard: null };
    const problem = await runGate(system, { ...STRICT, ...options }, overrides, location);
    if (problem !== null) throw new Error(problem);
  };
}

const drawing = (options: object): GateCase =>
  overSystem({ of: fc.record({ plan: faultPlans({ ...PLANS, ...options }) }) });

type Parts = Partial<FaultPlan> & { readonly seed: number };

const planned = ({ seed, plan }: { seed: number; plan: FaultPlan }): Parts => ({ seed, ...plan });

/** Returns a gate over drawn seeds and plans. Its `options` and the keys of its `spec` replace the usual ones. */
export function overSpecs(partsOf = planned, options: object = {}, spec: object = {}): GateCase {
  return (accept) =>
    gate({
      ...STRICT,
      of: fc.record({ seed: seeds(), plan: faultPlans(PLANS) }),
      ...options,
      spec(drawn) {
        const { seed, ...plan } = partsOf(drawn);
        const input = counterSystem.generate(seed);
        return { ...counterSystem.build({ ...input, plan: { ...input.plan, ...plan } }), accept, ...spec };
      },
    });
}

/** Returns the summary of an upgrade from a release with these files, after a change. */
export async function afterRelease(
  files: Record<string, string>,
  changed: Record<string, string>,
): Promise<string> {
  const project = new Project();
  onTestFinished(() => project.remove());
  project.write({ 'server.mjs': countingServer("const FIELD = 'count';"), ...files });
  project.release('v1');
  project.write(changed);
  await project.lockstep('--system', 'project/system.mjs', '--upgrade-from', 'v1', '--seed', '1');
  return project.stdout + project.stderr;
}

const RULED_OUT: PropertyFamily<ProcessTypes> = {
  name: 'p',
  properties: [{ id: 'p', sentence: 'It holds.', requirements: [], kind: 'always' }],
  monitor: (_view, report) => ({ onEnd: () => report.exempt?.('p', 'one node') }),
};

/** The cases, by a part of their message. */
export const GATES: Record<string, GateCase> = {
  'its option runs is 0': overSystem({ runs: 0 }),
  'its budget left time for': overSystem({ runs: 1_000_000, budget: '1ms' }),
  'its option span is only 60 µs': drawing({ span: 60 }),
  'covers only the first': drawing({ span: 60_000 }),
  'it is always empty': drawing({ kinds: [] }),
  'all of them gave the same run': overSpecs(() => ({ seed: 1 })),
  'no run has any of its faults': overSpecs(({ seed }) => ({ seed })),
  'no request of any plan reached a node': overSpecs(),
  'no run exercised it': overSpecs(),
  'it does not apply with one node': overSpecs(planned, {}, { families: [RULED_OUT] }),
  'a gate ignores it': async (accept) => {
    fc.configureGlobal({ seed: 1 });
    await Promise.try(drawing({}), accept).finally(fc.resetConfigureGlobal);
  },
  'the earlier release lacks its program': async (accept) => {
    const system = counting('./server.mjs', "eve: program('./added.mjs')");
    const changed = {
      'added.mjs': '',
      'system.mjs': system.replace('faults:', `accept: ${JSON.stringify(accept)}, faults:`),
    };
    const summary = await afterRelease({ 'system.mjs': counting('./server.mjs') }, changed);
    throw new Error(summary.replace(/^ {2}warnings[^]*/m, ''));
  },
  'none of them took effect': overSpecs(({ seed }) => ({
    seed,
    faults: [{ at: 1, fault: { kind: 'restart', node: 'counter' } }],
  })),
};
