import * as fc from 'fast-check';
import { run } from '../../../../sim/index.ts';
import type { RunResult } from '../../../../sim/index.ts';
import { describeProblem } from '../../../../sim/format/yaml/problem.ts';
import { parseScenario } from '../../../input/file/parse-scenario.ts';
import { generateRun } from '../../../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../../../runs/generate/generated-run.ts';
import { VOCABULARY } from '../../../system/known-properties.ts';
import { contextOf, prepare } from '../../../system/prepare.ts';
import { statusLimitsIn } from '../../bounds.ts';

/** The settings of a deployment. Times are in milliseconds, and the loss is in tenths of a percent. */
export interface DrawnDeployment {
  readonly seed: number;
  readonly nodes: number;
  readonly interval: number;
  /** The time by which the base timeout exceeds two intervals, which is the least that is valid. */
  readonly margin: number;
  readonly isDynamic: boolean;
  readonly latency: readonly [number, number];
  readonly isOrdered: boolean;
  readonly loss: number;
  readonly save: number;
  readonly groupCommit: boolean;
}

const upTo = (min: number, ...limits: readonly number[]): fc.Arbitrary<number> =>
  fc.constantFrom(...limits).chain((max) => fc.integer({ min, max }));

/** Deployments with any valid heartbeat settings, latencies up to 1 s, loss up to 5 %, saves up to 500 ms, and 2 to 11 nodes. */
export const deployments: fc.Arbitrary<DrawnDeployment> = fc.noBias(
  fc.record({
    seed: fc.nat(),
    nodes: upTo(2, 5, 11),
    interval: fc.oneof(fc.constant(250), upTo(50, 500, 2000)),
    margin: fc.oneof(fc.constant(1500), upTo(1, 1500, 8000)),
    isDynamic: fc.constantFrom(true, true, false),
    latency: upTo(1, 300, 1000).chain((max) => fc.tuple(fc.integer({ min: 1, max }), fc.constant(max))),
    isOrdered: fc.constantFrom(false, false, true),
    loss: fc.oneof(fc.constant(0), upTo(1, 10, 50)),
    save: fc.oneof(fc.constant(10), upTo(0, 100, 500)),
    groupCommit: fc.boolean(),
  }),
);

/** Returns the run of a deployment with these further keys of a scenario. */
export function runOfDeployment(deployment: DrawnDeployment, keys: string): GeneratedRun {
  const parsed = parseScenario('deployment.yaml', `${textOf(deployment)}\n${keys}`, VOCABULARY);
  if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
  return generateRun(parsed.scenario, deployment.seed);
}

/** Returns a run in which the nodes crash in turn, this many times, each time for three limits, and at another phase of their heartbeats. */
export function runWithCrashes(deployment: DrawnDeployment, count: number): GeneratedRun {
  const limit = limitOf(runOfDeployment(deployment, 'duration: 1s')) / 1000;
  const startOf = (crash: number): number =>
    15_000 + Math.round(crash * (5 * limit + 0.618 * deployment.interval));
  const crashes = Array.from({ length: count }, (_, crash) => {
    return `{ at: ${startOf(crash)}ms, crash: ctrl${1 + (crash % deployment.nodes)}, for: ${3 * limit}ms }`;
  });
  return runOfDeployment(deployment, `duration: ${startOf(count)}ms\nfaults: [${crashes.join(', ')}]`);
}

/** Returns the limit of a run for members that go down or come up, in microseconds. */
export function limitOf(generated: GeneratedRun): number {
  return statusLimitsIn(contextOf(generated)).change;
}

/** Checks the documented properties. With a `baseTimeout`, the controllers use that one, unknown to the properties. */
export function checkDeployment(generated: GeneratedRun, baseTimeout?: number): RunResult {
  const spec = prepare(generated, [
    'one-leader-per-term',
    'converges-in-3s',
    'warns-when-leaderless',
    'join-rejects-initialised',
  ]);
  const { controller } = generated;
  if (baseTimeout === undefined || controller === undefined) return run(spec);
  const heartbeat = { ...controller.heartbeat, baseTimeout, dynamicAdjustment: false };
  return run({ ...spec, system: prepare({ ...generated, controller: { ...controller, heartbeat } }).system });
}

function textOf(deployment: DrawnDeployment): string {
  const { nodes, interval, margin, isDynamic, latency, isOrdered, loss, save, groupCommit } = deployment;
  return `name: deployment
summary: a drawn deployment
system: controllers
cluster:
  nodes: ${nodes}
  config:
    controller:
      heartbeat: { interval: ${interval}ms, base_timeout: ${2 * interval + margin}ms, dynamic_adjustment: ${isDynamic} }
network: { latency: ${latency[0]}ms..${latency[1]}ms, loss: ${loss / 10}%${isOrdered ? ', order: fifo' : ''} }
disk: { latency: 0ms..${save}ms, groupCommit: ${groupCommit} }
workload: { clients: 2, rate: 1/s }
recovery: 1s`;
}
