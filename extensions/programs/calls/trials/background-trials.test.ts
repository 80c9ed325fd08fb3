import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import type { CallGap, SystemInput } from '../../../../sim/index.ts';
import { trialKinds } from '../../../../sim/runs/input/drawn-faults.ts';
import { generatedInputs, isolationAt } from '../../runtime/testing/service-inputs.ts';
import type { ServiceChanges } from '../../runtime/testing/service-inputs.ts';
import { withBackgroundTrials } from './background-trials.ts';
import { WorkRequests } from './work-requests.ts';

const request = (method: string, url: string) => ({ node: 'ann', body: { method, url } });
const [CREATE, CANCEL] = [request('POST', '/jobs'), request('DELETE', '/jobs/{id}')];

const gap = (pattern: string, origin: CallGap['origin'], effect: CallGap['effect']): CallGap => ({
  pattern,
  origin,
  effect,
  hasResponse: true,
  clients: ['a', 'b'],
  interval: SECOND,
  recipes: [{ requests: ['POST /jobs'], lag: SECOND }],
});
const GAPS = [
  gap('select', 'poll', 'none'),
  gap('post', 'step', 'external'),
  gap('insert', 'request', 'locks'),
];

const PLANNED = {
  faults: [isolationAt(SECOND), isolationAt(3 * SECOND)],
  requests: [{ at: 4 * SECOND, ...CREATE }],
};

function inputs(changes: ServiceChanges = {}): readonly SystemInput[] {
  return generatedInputs(withBackgroundTrials, {
    ...PLANNED,
    seeds: 10,
    chaos: 60 * SECOND,
    mayLengthen: true,
    trialKinds: trialKinds(),
    repeatable: [CREATE, CANCEL],
    calibration: { callGaps: GAPS },
    ...changes,
  });
}

const inputOf = (seed: number, changes?: ServiceChanges): SystemInput =>
  inputs(changes)[seed - 1] as SystemInput;

const aimedIn = (all: readonly SystemInput[]): ReadonlySet<string> =>
  new Set(
    all.flatMap(({ plan }) =>
      plan.faults.flatMap(({ after, fault }) => (after ? `${fault.kind} ${after.state}` : [])),
    ),
  );

it('ten seeds have every trial that can show something', () => {
  expect([...aimedIn(inputs())].sort()).toEqual([
    'crash result of post',
    'heal same result of post',
    'heal same result of select',
    'holdResponse result of insert',
    'holdResponse result of post',
    'holdResponse result of select',
    'loseResponse result of post',
    'pause result of post',
    'pause result of select',
  ]);
});

it('keeps the whole plan, which follows the trials, apart from the faults of the start', () => {
  const { plan, span } = inputOf(1);
  const added = span.chaos - 60 * SECOND;
  expect(plan.faults.filter(({ after }) => !after)).toEqual([
    isolationAt(SECOND),
    isolationAt(3 * SECOND + added),
  ]);
  expect(plan.requests.at(-1)).toEqual({ at: 4 * SECOND + added, ...CREATE });
  expect(Math.max(...plan.faults.map(({ at, after }) => (after ? at : 0)))).toBeLessThan(2 * SECOND + added);
});

it('leaves even seeds, and services without gaps, as they are', () => {
  for (const { plan } of [inputOf(2), ...inputs({ calibration: {} })]) expect(plan).toEqual(PLANNED);
});

it('leaves a run with a silent connection as it is', () => {
  const faults = [{ at: 3 * SECOND, fault: { kind: 'blackhole', node: 'a' } }] as const;
  for (const { plan } of inputs({ faults })) expect(plan).toEqual({ ...PLANNED, faults });
});

it('neither lengthens nor heals a run of a stated length', () => {
  const all = inputs({ mayLengthen: false });
  expect(new Set(all.map(({ span }) => span.chaos))).toEqual(new Set([60 * SECOND]));
  expect(aimedIn(all)).toContain('pause result of select');
  expect(aimedIn(all)).not.toContain('heal same result of select');
});

it('holds the response of a program without replicas instead of pausing it', () => {
  const all = inputs({ calibration: { callGaps: [{ ...GAPS[0], clients: ['a'] }] } });
  expect([...aimedIn(all)].sort()).toEqual(['heal same result of select', 'holdResponse result of select']);
});

it('aims at a poll that only faults give a result, and at the call after it', () => {
  const all = inputs({ calibration: { callGaps: [GAPS[0], gap('retries', 'idle poll', 'none')] } });
  expect([...aimedIn(all)].filter((each) => each.endsWith('retries'))).toEqual([
    'holdResponse result of retries',
    'loseResponse result after retries',
  ]);
});

it('loses no response after such a poll while a stall waits for its takeover', () => {
  const { faults } = inputOf(1, {
    calibration: { callGaps: [GAPS[0], gap('retries', 'idle poll', 'none')] },
  }).plan;
  const stall = faults.findLast(({ fault }) => fault.kind === 'pause');
  const loss = faults.find(({ after }) => after?.state === 'result after retries');
  expect(loss.at).toBeGreaterThanOrEqual(stall.at + (stall.fault as { for: number }).for);
});

it('sends a request that refers to the work into the gap', () => {
  const { plan } = inputOf(1, { calibration: { callGaps: [GAPS[0]] } });
  expect(plan.requests.find(({ after }) => after)).toMatchObject({
    ...CANCEL,
    after: { state: 'result of select' },
  });
});

it.each([
  [['pause', 'crash'], []],
  [['holdResponse'], ['holdResponse']],
  [{ except: ['backgroundTrials'] }, []],
  [{ except: ['pause'] }, ['loseResponse', 'kill']],
  [{ except: ['crash', 'reset'] }, ['holdResponse', 'pause']],
] as const)('with the faults %j, trials inject %j', (faults, kinds) => {
  expect(trialKinds(faults)).toEqual(kinds);
});

it('tries each creating request alone, and with those that follow it', () => {
  const all = [CREATE, request('GET', '/jobs'), request('POST', '/jobs/{id}/pay'), CANCEL];
  expect(new WorkRequests(all).recipes).toEqual([
    ['POST /jobs'],
    ['POST /jobs', 'POST /jobs/{id}/pay'],
    ['POST /jobs', 'DELETE /jobs/{id}'],
    ['POST /jobs', 'POST /jobs/{id}/pay', 'DELETE /jobs/{id}'],
  ]);
});

it('uses each key of a list before it repeats one', () => {
  const supply = new WorkRequests([1, 2, 3].map((key) => request('PUT', `/jobs/${key}`)));
  const sent = [1, 2, 3].flatMap(() => supply.create(supply.recipes[0]));
  expect(new Set(sent).size).toBe(3);
});
