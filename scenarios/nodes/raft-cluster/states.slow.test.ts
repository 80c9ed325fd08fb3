import { expect, it } from 'vitest';
import { run } from '../../../sim/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { printScenario } from '../../input/file/scenario-schema.ts';
import { watchedScenario } from '../../observers/findings/testing/watched-scenario.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { freezeScenario } from '../../runs/shrink/freeze.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { prepare } from '../../system/prepare.ts';

const fileWith = (faults: string[]) =>
  `name: states
summary: ctrl4 joins, becomes the leader, and removes ctrl1
system: controllers
cluster: { nodes: 3, spares: 1, config: { raft: { snapshotThreshold: 1, trailingLogs: 0 } } }
workload: { clients: 0 }
duration: 60s
recovery: 0s
faults:\n${faults.map((fault) => `  - ${fault}\n`).join('')}`;

function parse(text: string) {
  const parsed = parseScenario('states.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

const STORY = [
  '{ at: 0s, after: { state: leader-serving, delay: 2s }, start: ctrl4 }',
  "{ at: 0s, after: { state: promotion-committed, delay: 1s }, transfer: { to: '@peer', via: '@actor' } }",
  "{ at: 45s, after: leader-serving, remove: ctrl1, via: '@actor' }",
];

const STATES = [
  'leader-serving',
  'join-finding-state',
  'join-reserved',
  'addition-proposed',
  'addition-committed',
  'snapshot-installed',
  'promotion-proposed',
  'promotion-committed',
  'transfer-begun',
  'timeout-now',
  'removal-proposed',
  'removal-committed',
];

/** A fault without any effect, whose event shows when the state was reached. */
const marker = (state: string) => `{ at: 0s, after: ${state}, drift: { node: '@actor', ppm: 0ppm } }`;

it('a bootstrap is not the installation of a snapshot', () => {
  const text = fileWith([marker('snapshot-installed')]).replace(
    /^cluster: .*/m,
    'cluster: { nodes: 3, starts: 0s..1s, config: { discovery: { bootstrapExpect: 3 } } }',
  );
  const reached: string[] = [];
  const event = ({ after }: { after?: string }) => after === undefined || reached.push(after) > 0;
  const { measures } = run({ ...prepare(generateRun(parse(text), 1)), trace: { event } });
  expect(measures['foundedMs']).toBeDefined();
  expect(reached).toEqual([]);
});

it('the states of a join, a transfer and a removal come in order, with their participants', () => {
  const scenario = parse(fileWith([...STORY, ...STATES.toReversed().map(marker)]));
  const reached: string[] = [];
  const event = ({ fault, after }: { fault?: { kind: string }; after?: string }) =>
    fault?.kind !== 'drift' || reached.push(after) > 0;
  const { violation } = run({ ...prepare(generateRun(scenario, 1)), trace: { event } });
  const [leader] = reached[0].split(' ');
  expect(violation).toBeNull();
  expect(reached).toEqual([
    `${leader} serves as the leader`,
    `ctrl4 has sent join-finding (state) to ${leader}`,
    `ctrl4 has sent join-reserved to ${leader}`,
    `${leader} has proposed the addition of ctrl4`,
    `${leader} has committed the addition of ctrl4`,
    'ctrl4 has installed a snapshot',
    `${leader} has proposed the promotion of ctrl4`,
    `${leader} has committed the promotion of ctrl4`,
    `${leader} has begun a transfer to ctrl4`,
    `${leader} has sent timeout-now to ctrl4`,
    'ctrl4 has proposed the removal of ctrl1',
    'ctrl4 has committed the removal of ctrl1',
  ]);
});

it('a disk is expendable only while a majority of the voters would keep their data', () => {
  const wipe = (at: string, node: string) =>
    `{ at: ${at}, after: { state: disk-expendable, within: 1ms }, diskWipe: { node: ${node}, for: 30s } }`;
  const scenario = parse(fileWith([wipe('15s', 'ctrl1'), wipe('16s', 'ctrl2')]));
  const wiped = new Set<string>();
  const watch = () => ({
    onFault: (fault: Fault) => void (fault.kind === 'diskWipe' && wiped.add(fault.node)),
  });
  run({ ...prepare(generateRun(scenario, 1)), watch });
  expect([...wiped]).toEqual(['ctrl1']);
});

it('a stored scenario keeps what its faults and requests wait for', () => {
  const scenario = parse(fileWith(STORY));
  const generated = generateRun(scenario, 1);
  const text = printScenario(freezeScenario(scenario, generated, 'one-leader-per-term'));
  const { plan } = generateRun(parse(text), 1);
  expect(plan).toEqual(generated.plan);
  expect([...plan.faults, ...plan.requests].filter(({ after }) => after !== undefined)).toHaveLength(3);
});

it('an outage of the API that has waited for a state ends when the recovery begins', () => {
  const outage = '{ at: 0s, after: { state: leader-serving, delay: 12s }, apiDown: ctrl2, for: 1m }';
  const spec = prepare(generateRun(parse(fileWith([outage])), 1));
  const ends: number[] = [];
  const translate: typeof spec.system.translate = (node, body, view) => {
    const request = spec.system.translate(node, body, view);
    if (request?.body.kind === 'api-outage') ends.push(view.now + request.body.for);
    return request;
  };
  run({ ...spec, system: { ...spec.system, translate } });
  expect(ends).toEqual([spec.span.chaos]);
});

it.each(['kinds: { pause: 1 }', 'trialsFor: 30s'])(
  'only the requests of the file are reported as not sent, beside those of chaos: { %s }',
  (chaos) => {
    const file = fileWith(['{ at: 0s, after: founding-outbid, remove: ctrl3 }']);
    const { attention } = watchedScenario(`${file}chaos: { every: 5s..6s, ${chaos} }`, 1);
    expect(attention?.remarks.filter(({ kind }) => kind === 'state-not-reached')).toMatchObject([
      { text: 'a request was not sent: the state founding-outbid did not come in time' },
    ]);
  },
);

it("a file's waiting request keeps the run's warnings from counting as the routine of drawn faults", () => {
  const file = `${fileWith(['{ at: 0s, after: elected, remove: ctrl3 }'])}chaos: { every: 5s..6s }`;
  expect(generateRun(parse(file), 1).stated).toEqual([]);
});

it.each([
  ['{ at: 1s, after: join-reservd, crash: ctrl1 }', /join-reservd.*join-reserved/],
  ["{ at: 1s, crash: '@peer' }", /@peer without a state/],
])('%s is refused', (fault, message) => {
  expect(() => parse(fileWith([fault]))).toThrow(message);
});
