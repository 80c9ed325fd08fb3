import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../primitives/clock/micros.ts';
import type { SystemInput } from '../runs/input/system-input.ts';
import { always } from '../checks/invariants/always.ts';
import { NO_CRASH } from '../checks/property/built-in.ts';
import { manualWorld } from '../testing/manual-world.ts';
import { scriptedProcess, scriptedProgram } from '../testing/scripted-process.ts';
import { specOf } from '../testing/scripted-run.ts';
import { run } from '../world/run.ts';
import { defineSystem, isDefinedSystem } from './define-system.ts';
import type { AnyForm } from './definition/scenario-form.ts';
import { laggingReplicaFaults } from './generate/lagging-replica.ts';
import type { ServiceChoices } from './generate/service-faults.ts';

const pure = scriptedProcess({});
const fine = always('fine', () => true);
const define = (parts: object) =>
  defineSystem({ nodes: { a: pure }, properties: [fine], duration: SECOND, ...parts });
const added = (system: object, to: object) =>
  Object.keys(system)
    .filter((key) => !(key in to))
    .join(' ');

it.each([
  [{ words: { note: String } }, 'words'],
  [{ isServed: Boolean }, 'clientTerms'],
  [{ objectives: { p50: 1 } }, 'objectives'],
  [{ scenarios: 's' }, 'scenarios'],
  [{ knownBugs: 'k' }, 'knownBugs'],
  [{ findings: Object }, 'observe'],
  [{ settings: {} }, ''],
  [{ settings: { n: { kind: 'count', default: 1, summary: '' } } }, 'settings nodesOf onBuild'],
  [{ nodes: { a: scriptedProgram() } }, 'programs diskModel requests learn'],
  ...[{ isClient: true }, { isDatabase: true }].map(
    (role) =>
      [
        { nodes: { a: scriptedProgram(), b: scriptedProgram(role) } },
        'programs diskModel requests learn service',
      ] as const,
  ),
] as const)('has optional members only for the parts that need them (%#)', (parts, members) => {
  const system = define(parts);
  expect(added(system, define({}))).toBe(members);
  expect('searchSubject' in system).toBe(!('nodes' in parts));
});

it('recognizes a defined system', () => {
  expect([null, 1, { generate: 1 }, { build: 1 }, define({})].findIndex(isDefinedSystem)).toBe(4);
});

it('lets the recovery of programs grow, unless the stated one suffices', () => {
  const spanOf = (recovery: number) =>
    define({ nodes: { a: scriptedProgram() }, recovery, properties: [{ ...fine, recovery: 5 }] }).generate(1)
      .span;
  expect(spanOf(4)).toMatchObject({ recovery: 5, maxRecovery: 60 * MINUTE });
  expect(spanOf(6)).toMatchObject({ recovery: 6, maxRecovery: 6 });
  expect(define({}).generate(1).span).toEqual({ chaos: SECOND, recovery: 10 * SECOND });
  expect(Object.keys(define({}).generate(1))).toEqual(['seed', 'profile', 'plan', 'span']);
});

it("takes the clients' terms from the first program", () => {
  const terms = { isServed: Boolean, runsAfter: Boolean, faultIn: String };
  expect(define({ nodes: { a: scriptedProgram(terms) } }).clientTerms).toMatchObject(terms);
  expect(Object.keys(define({ isServed: Boolean }).clientTerms ?? {})).toEqual(['asks', 'isServed']);
});

it('checks the properties that loading a program reveals, and its deployment', () => {
  const loaded: (typeof fine)[] = [];
  const system = define({
    nodes: { a: scriptedProgram({ properties: () => [...loaded], change: () => 'upgrade' }), b: pure },
  });
  loaded.push(always('loaded', () => true));
  expect(system.properties.map(({ id }) => id)).toEqual(['fine', 'loaded', 'deployment-completes']);
});

it.each([
  [{}, ['a', 'b']],
  [{ except: ['powerOutage'] }, []],
])("passes a calibration on to the programs' generator, with the faults %j", (faults, outageTargets) => {
  const seen: ServiceChoices[] = [];
  const same = (input: SystemInput) => input;
  const serviceFaults = {
    withConnectionFaults: same,
    withStartupFaults: same,
    blackholeFamilies: () => [],
    withBlackhole(input: SystemInput, choices: ServiceChoices) {
      seen.push(choices);
      return input;
    },
  };
  const system = define({
    faults,
    nodes: { a: scriptedProgram({ isDatabase: true }), b: { ...scriptedProgram(), serviceFaults } },
  });
  const before = system.generate(1);
  expect(seen.at(-1)?.kinds).toEqual(['blackhole']);
  system.service?.calibrate({
    start: 7,
    serviceTime: 1,
    starts: true,
    phases: new Map(),
    habits: { delays: [], syncing: ['a'], changing: ['b'], connecting: ['b'] },
  });
  expect(system.generate(1)).toMatchObject({
    span: { chaos: SECOND + 7 },
    profile: { network: { latency: { 0: 100 } } },
  });
  expect(seen.at(-1)).toMatchObject({ outageTargets, connecting: ['b'], kinds: { length: 7 } });
  expect(system.generate(1, undefined, {}, true)).toEqual(before);
});

it('shrinks a count, without the plan of the nodes that it removes', () => {
  const system = define({
    settings: { n: { kind: 'count', default: 2, from: 1, summary: '' } },
    nodes: ({ n }: { n: number }) => (n === 2 ? { a: pure, b: pure } : { a: pure }),
  });
  const planOf = (...nodes: string[]) => ({
    faults: nodes.map((node) => ({ at: 0, fault: { kind: 'crash' as const, node } })),
    requests: nodes.map((node) => ({ at: 0, node, body: 0 })),
  });
  const input = { ...system.generate(1), plan: planOf('a', 'b') };
  expect([...system.simplify(input)]).toEqual([{ ...input, settings: { n: 1 }, plan: planOf('a') }]);
});

it.each([
  [[], {}],
  [['slow'], { findings: ['slow'] }],
])('reports the findings %j', (found, report) => {
  const system = define({ findings: () => ({ found: () => found }) });
  const input = system.generate(1);
  const observer = system.observe?.(input, true);
  expect(observer?.findings(run({ ...system.build(input), watch: observer.watches }))).toEqual(report);
});

it.each([
  [{}, [], false],
  [{ a: [1] }, [], true],
  [{}, [{ at: 0, node: 'a', body: 1 }], true],
])(
  'measures objectives by planned requests if the system or the plan has any (%#)',
  (requests, planned, isPlanned) => {
    const system = define({ requests, objectives: { p50: 1 } });
    const { view, report } = manualWorld();
    const family = system
      .build({ ...system.generate(1), plan: { faults: [], requests: planned } })
      .families.at(-1);
    expect(family?.monitor(view, report, new Set()).parts?.[0]?.onSend === undefined).toBe(isPlanned);
  },
);

it('derives a system with its own scenario format from its parts', () => {
  const input = specOf({});
  const form: Partial<AnyForm> = { inputOf: () => input, propertiesOf: () => [NO_CRASH, ...fine.properties] };
  const parts = { form, nodes: () => input.system, properties: () => [] };
  const [plain, full] = [
    define(parts),
    define({
      ...parts,
      clientTerms: {},
      scenarios: '',
      knownBugs: {},
      variations: () => [1],
      findings: () => 2,
      words: () => ({}),
      clients: () => 3,
      nodeNoun: () => 'peer',
    }),
  ];
  expect(plain.nodes).toEqual(['a', 'b', 'c']);
  expect(plain.properties).toEqual(fine.properties);
  expect(plain.describe?.(input)).toEqual({});
  expect(added(full, plain)).toBe('clientTerms scenarios knownBugs variations observe');
  expect(full.variations?.(input)).toEqual([1]);
  expect(full.observe?.(input, true)).toBe(2);
  expect(full.describe?.(input)).toEqual({ words: {}, clients: 3, nodeNoun: 'peer' });
  expect([plain.build(input, true), plain.build(input)].map(({ system }) => system === input.system)).toEqual(
    [true, false],
  );
});

it('gives a run with a lagging replica no other faults', () => {
  const [program, replicas, faults] = [scriptedProgram(), ['a', 'b', 'c'], ['pause'] as const];
  const system = define({
    faults,
    duration: 9 * SECOND,
    nodes: { a: program, b: program, c: program, d: program },
  });
  system.learn?.({ delays: [], syncing: replicas });
  const lags = [...Array(20).keys()].map((seed) =>
    laggingReplicaFaults(seed, { replicas, faults, chaos: 9 * SECOND }),
  );
  expect(lags.some(Boolean)).toBe(true);
  expect(lags.map((lag, seed) => lag && system.generate(seed).plan.faults)).toEqual(lags);
});
