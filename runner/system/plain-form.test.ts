import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleViolation } from '../../reports/testing/sample.ts';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { SystemInput, TraceHeader } from '../../sim/index.ts';
import { scriptedProgram } from '../../sim/testing/scripted-process.ts';
import { asLoaded } from '../testing/loaded-system.ts';
import { isSystemConfiguration, plainForm } from './plain-form.ts';
import { withKeysSet } from './set-keys.ts';
import { inputOf, scenarioOf } from './scenario-input.ts';
import {
  moduleNamedIn,
  parseSystemScenario,
  printSystemScenario,
  releaseNamedIn,
} from './system-scenario.ts';

const idle = { timers: [], start: () => 0, step: () => 0 };
const system = defineSystem({
  nodes: { a: idle, b: idle },
  requests: { a: ['go'] },
  properties: [always('holds', () => true)],
});
const form = plainForm(asLoaded(system), '/');
const TITLE = { name: 'own', summary: 'a scenario', system: './own.ts' };
const UNCHANGED = { nodes: null, durationMicros: null, config: null, properties: null };
const inputIn = (header: Partial<TraceHeader>) => form.inputIn(header as TraceHeader);

function read(keys: object) {
  const reading = form.read('own.yaml', JSON.stringify({ ...TITLE, ...keys }));
  return 'value' in reading ? reading.value : expect.unreachable(JSON.stringify(reading));
}

function readFor(other: object, keys: object) {
  const names = { system: other, properties: ['holds'] };
  const scenario = parseSystemScenario('own.yaml', JSON.stringify({ ...TITLE, ...keys }), names);
  return 'problems' in scenario ? expect.unreachable(JSON.stringify(scenario)) : scenario;
}

const NETWORK = { clientLatency: '3ms..4ms', loss: '5%', duplicate: '2%', order: 'fifo' };
const OPTIONAL = {
  clocks: { drift: '50ppm' },
  statementLatency: '1ms..2ms',
  handlerLatency: '2ms..3ms',
  ackDelay: '40ms',
  maxOpenCalls: 9,
  diskModel: 'xfs',
  maxRecovery: '2m',
  maxClockJump: '3h',
  faults: [{ at: '9s', crash: 'b' }],
  requests: [{ at: '8s', node: 'b', body: { n: 1 } }],
};
const someOf = (keys: object) =>
  fc.subarray(Object.entries(keys)).map((entries): object => Object.fromEntries(entries));

it("restores a scenario from its input, and an input from a trace's header", async () => {
  await fc.assert(
    fc.property(someOf(NETWORK), someOf(OPTIONAL), (network, keys) => {
      const scenario = read({
        seed: 7,
        duration: '10s',
        recovery: '3s',
        disk: { latency: '5ms..6ms' },
        network: { latency: '7ms..8ms', ...network },
        ...keys,
      });
      const input = form.inputOf(scenario, 7, UNCHANGED);
      expect(scenarioOf(TITLE, input)).toStrictEqual(scenario);
      expect(form.read('own.yaml', printSystemScenario(scenario, system))).toEqual({ value: scenario });
      const chosen = { input, selected: ['holds'] };
      expect(inputIn({ ...input, configuration: form.configurationOf(chosen) })).toStrictEqual(chosen);
    }),
    {
      seed: 1,
      numRuns: 12,
      examples: [
        [NETWORK, OPTIONAL],
        [{}, {}],
      ],
    },
  );
});

it('generates only the parts that a scenario asks for and does not state', () => {
  const partsOf = ({ profile, plan }: SystemInput) => ({
    ...profile,
    faults: plan.faults,
    requests: plan.requests,
  });
  const partsWith = (keys: object) =>
    partsOf(form.inputOf(read(keys), 3, { ...UNCHANGED, durationMicros: 30 * SECOND }));
  const [generated, plain] = [partsOf(system.generate(3, 30 * SECOND)), partsWith({})];
  const generate = ['network', 'disk', 'clocks', 'faults', 'requests'] as const;
  for (const part of generate) {
    expect(generated[part], part).not.toEqual(plain[part]);
    expect(partsWith({ generate: [part] })).toEqual({ ...plain, [part]: generated[part] });
  }
  const stated = { ...OPTIONAL, network: NETWORK, disk: { latency: '5ms' } };
  const { requests, network, disk, clocks } = partsWith({ ...stated, generate });
  expect(partsWith(stated)).toMatchObject({ network, disk, clocks });
  expect(requests.map(({ at }) => at)).toEqual(
    [8 * SECOND, ...generated.requests.map(({ at }) => at)].sort((a, b) => a - b),
  );
});

it('generates the parts of a scenario with a `generate` that replaces that of the system', () => {
  const requests = [{ at: 5, node: 'b', body: 'own' }];
  const wrapped = {
    ...system,
    generate: (seed: number) => ({ ...system.generate(seed), plan: { faults: [], requests } }),
  };
  const { plan } = inputOf({ ...TITLE, generate: ['requests'] }, 1, wrapped);
  expect(plan.requests).toEqual(requests);
});

it('reads a setting of the system in place of a newer key with the same name', () => {
  const own = defineSystem({
    nodes: { a: idle },
    properties: [always('holds', () => true)],
    settings: {
      diskModel: { kind: 'choice', of: ['ssd', 'hdd'], default: 'ssd', summary: 'The disk.' },
      maxClockJump: { kind: 'duration', default: SECOND, summary: 'The tolerated jump.' },
    },
  });
  const text = JSON.stringify({ ...TITLE, diskModel: 'hdd', maxClockJump: '2s' });
  const scenario = parseSystemScenario('own.yaml', text, { system: own, properties: ['holds'] });
  const { settings, profile, span } = inputOf(scenario, 1, own);
  expect(settings).toEqual({ diskModel: 'hdd', maxClockJump: 2 * SECOND });
  expect(profile).not.toHaveProperty('diskModel');
  expect(span).not.toHaveProperty('maxClockJump');
});

describe('a service whose workload has fast clients in some seeds', () => {
  const workload = {
    key: 'own',
    requests: (_random, { isIntense }) => [{ at: 0, node: 'a', body: isIntense ? 'fast' : 'slow' }],
  };
  const service = defineSystem({
    nodes: { a: scriptedProgram({ isDatabase: true }) },
    properties: [{ ...always('holds', () => true), workload }],
  });
  const habits = { delays: [], syncing: [] };
  service.service.calibrate({ start: 7, serviceTime: 1, starts: true, phases: new Map(), habits });
  const serviceForm = plainForm(asLoaded(service), '/');
  const seeds = Array.from({ length: 30 }, (_, seed) => seed);
  const clientsOf = (scenario: Parameters<typeof inputOf>[0]) =>
    new Set(seeds.map((seed) => serviceForm.inputOf(scenario, seed, UNCHANGED).plan.requests[0].body));

  it('keeps its runs if a key is set', () => {
    const changed = withKeysSet(
      serviceForm.plainest,
      [{ key: 'ackDelay', value: '1ms' }],
      UNCHANGED,
      serviceForm,
    );
    for (const seed of seeds) {
      const plain = service.generate(seed);
      const expected = { ...plain, profile: { ...plain.profile, ackDelay: 1000 } };
      expect(serviceForm.inputOf(changed, seed, UNCHANGED)).toEqual(expected);
    }
  });

  it('has them in a scenario file only if that generates all', () => {
    expect(clientsOf({ ...TITLE, generate: ['requests'] })).toEqual(new Set(['slow']));
    expect(clientsOf({ ...TITLE, generate: ['all'] })).toEqual(new Set(['slow', 'fast']));
  });
});

const OLD_SHRUNK = { name: 'own-shrunk', summary: 'holds as in own, seed 3: no', properties: ['holds'] };

it.each([
  [OLD_SHRUNK, true, 2],
  [OLD_SHRUNK, false, 1],
  [{ name: 'own-shrunk' }, true, 1],
  [{ ...OLD_SHRUNK, seed: 1 }, true, 1],
  [{}, true, 1],
])('prolongs only an old shrunk scenario of programs: %j, %j', (keys, programs, seconds) => {
  expect(
    inputOf(readFor({ ...system, ...(programs && { programs: [] }) }, { ...keys, duration: '1s' }), 1, system)
      .span.chaos,
  ).toBe(seconds * SECOND);
});

it('requires the delivery of requests only if there are any', () => {
  for (const scenario of [form.plainest, read(OPTIONAL), read({ generate: ['requests'] })])
    expect(form.required(scenario, null).toSorted()).toEqual(['holds', 'requests-delivered']);
  expect(form.required(read({}), null)).toEqual(['holds']);
});

it.each([
  [{ nodes: 3 }, /^--nodes cannot/],
  [{ properties: ['holds', 'hold'] }, /'hold': did you mean holds/],
  [{ properties: ['zzzzzzzz'] }, /available: .*holds/],
])('refuses the options %j', (changes, message) => {
  expect(form.complaintAbout(form.plainest, { ...UNCHANGED, ...changes })).toMatch(message);
});

it('refuses a header with any field of the wrong type', () => {
  const input = {
    ...system.generate(1, SECOND),
    order: [{} as never],
    settings: { size: 1 },
    calibration: {} as never,
    objectives: {},
  };
  const configuration = form.configurationOf({ input, selected: null });
  expect(inputIn({ ...input, configuration })).toEqual({ input, selected: null });
  const edits = [
    ...[
      'system',
      'module',
      'moduleDigest',
      'upgradeFrom',
      'profile',
      'span',
      'selected',
      'objectives',
      'order',
    ].map((key) => ({ [key]: 1 })),
    { span: null },
    { order: [{}, null] },
    { order: [1] },
    { selected: ['a', 1] },
  ];
  expect(edits.filter((edit) => isSystemConfiguration({ ...(configuration as object), ...edit }))).toEqual(
    [],
  );
  for (const none of [null, undefined])
    expect(inputIn({ configuration: none })).toBe('this is not the trace of a system');
});

it('finds the module and the release of a scenario before its system is loaded', () => {
  expect(
    ['system: a.ts', 'system: a/b', 'system: raft', 'system: 1', 'text', '['].map(moduleNamedIn),
  ).toEqual(['a.ts', 'a/b', null, null, null, null]);
  expect(['upgradeFrom: 1.10', 'upgradeFrom: []', 'text', '['].map(releaseNamedIn)).toEqual([
    '1.10',
    undefined,
    undefined,
    undefined,
  ]);
});

it.each([undefined, 'c0de00000000c0de'])(
  'writes a shrunk run with the simulator %s, but only if the file gives that run again',
  (simulator) => {
    const input = form.inputOf(read(OPTIONAL), 7, UNCHANGED);
    const reduction = form.reduce(
      form.plainest,
      input,
      { ...sampleViolation, property: 'holds' },
      '/out',
      simulator,
    );
    const text = reduction.fileOf(reduction.start) ?? '';
    expect(form.read('shrunk.yaml', text)).toMatchObject({
      value: { seed: 7, system: '../own.ts', properties: ['holds'] },
    });
    expect(text.includes('simulator')).toBe(simulator !== undefined);
    for (const request of [
      { at: 0, node: 'none', body: 1 },
      { at: 0, node: 'a', body: new Date(0) },
    ])
      expect(reduction.fileOf({ ...input, plan: { faults: [], requests: [request] } })).toBeNull();
  },
);

it.each([
  ['a handwritten scenario', {}, 'posix'],
  ['a scenario that names one', { diskModel: 'ext4', name: 'own-shrunk' }, 'ext4'],
  [
    'a kept scenario that names none',
    { shrunkWith: { simulator: '0'.repeat(16), property: 'holds' } },
    undefined,
  ],
  ['an older shrunk scenario', OLD_SHRUNK, undefined],
  ['a handwritten one with a similar name', { name: 'own-shrunk' }, 'posix'],
  ['an older one that was renamed', { ...OLD_SHRUNK, name: 'issue-7' }, undefined],
])('chooses the disk model of %s', (_name, keys, model) => {
  const withPrograms = { ...system, programs: [], diskModel: 'posix' };
  expect(inputOf(readFor(withPrograms, keys), 1, withPrograms).profile.diskModel).toBe(model);
});

it.each([
  ['recovery', 3600 * SECOND],
  ['maxRecovery', undefined],
])('lets the clocks jump only if --set %s is no deadline', (key, maxClockJump) => {
  const changed = withKeysSet(
    read({ maxRecovery: '1h', maxClockJump: '1h' }),
    [{ key, value: '5m' }],
    UNCHANGED,
    form,
  );
  expect(inputOf(changed, 1, system).span.maxClockJump).toBe(maxClockJump);
});
