import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  MINUTE,
  SECOND,
  always,
  answersInTheEnd,
  defineSystem,
  httpClient,
  httpService,
  postgres,
  program,
  runSystem,
} from '../exports/index.ts';
import { loadPrograms } from '../extensions/programs/runtime/load-programs.ts';
import { temporaryProject } from '../platform/testing/temporary-project.ts';
import { BASIC, smallRaft } from '../sim/consensus/testing/small-raft.ts';
import type { Process, ProcessTypes } from '../exports/index.ts';

/** The spellings of each option's default. Options without one, such as `nodes`, are in `WITHOUT_DEFAULT`. */
const DEFAULTS: Record<string, readonly unknown[]> = {
  duration: [MINUTE, '60s'],
  recovery: ['auto'],
  defaultProperties: ['auto'],
  properties: [[]],
  accept: [[]],
  untested: [[]],
  requests: [{}],
  responses: ['expected'],
  headlines: [[]],
  deployment: [[]],
  faults: [{}, { except: [], also: [] }],
  network: [{}],
  diskModel: ['linux'],
  atMost: [{}],
  explore: [{}],
  messageKinds: [[]],
  words: [{}],
  settings: [{}],
  objectives: [{}, { measures: {} }],
  simplify: [() => []],
  generate: [() => ({})],
};
const WITHOUT_DEFAULT = [
  'nodes',
  'consensus',
  'isRecovering',
  'isServed',
  'findings',
  'scenarios',
  'knownBugs',
];

/** The defaults of the nodes' own options. */
const OF_NODES = {
  node: { group: 'member', disk: { kind: 'blank' }, autostart: true },
  program: { args: [], env: {}, files: {}, envFile: [], addons: [], replace: {}, mounts: {}, coverage: [] },
  client: { cookies: true, env: {}, files: {} },
  restartAfter: { restartAfter: '1s' },
};

type Stated = Partial<typeof OF_NODES>;

const RELAY = `
  const server = (await import('node:http')).createServer((_, response) =>
    fetch('http://rates/rate', { signal: AbortSignal.timeout(2000) }).then(({ status }) => status, () => 503)
      .then((status) => response.writeHead(status).end()));
  server.listen(80);`;
const COUNTER = 'let count = 0; export const add = () => (count += 1);';

const fine = always('all is well', ({ now }) => now >= 0);
const echo: Process<ProcessTypes> = {
  timers: [],
  start: () => 0,
  step: (count, input, _now, out) => (
    input.kind === 'request' && out.respond(input.id, count),
    Number(count) + 1
  ),
};

/** Each kind of system, from the options of its nodes and a folder with the programs. */
const SYSTEMS: Record<string, (stated: Stated, folder: string) => object> = {
  'state machines': ({ node }) => ({
    nodes: { a: { process: echo, ...node }, b: echo },
    requests: { a: ['add'] },
    properties: [fine],
  }),
  'a consensus cluster': ({ node }) => ({
    nodes: { raft1: { process: smallRaft(3), ...node }, raft2: smallRaft(3), raft3: smallRaft(3) },
    requests: { raft1: [{}], raft2: [{}], raft3: [{}] },
    consensus: BASIC,
  }),
  programs: (stated, folder) => ({
    nodes: { app: program(join(folder, 'counter.mjs'), { ...stated.program, ...stated.restartAfter }) },
    requests: { app: [{ call: 'add' }] },
  }),
  'a service with its own property': (stated, folder) => service(stated, folder, { properties: [fine] }),
  'a service with a ready-made one': (stated, folder) =>
    service(stated, folder, { properties: [answersInTheEnd()] }),
  'a service with the default ones': (stated, folder) => service(stated, folder, {}),
  'a service with a database': (stated, folder) => {
    const { nodes, ...others } = service(stated, folder, {});
    return { ...others, nodes: { ...nodes, db: postgres() } };
  },
};

function service(stated: Stated, folder: string, parts: object) {
  return {
    nodes: {
      rates: httpService({ routes: { 'GET /rate': () => ({ status: 200, body: 1 }) } }),
      app: program(join(folder, 'relay.mjs'), { ...stated.program, ...stated.restartAfter }),
      ann: httpClient(stated.client),
    },
    requests: { ann: [{ url: 'http://app/' }] },
    ...parts,
  };
}

/** Two rounds of the seeds that take turns with patterns of faults. */
const SEEDS = Array.from({ length: 12 }, (_, at) => at + 1);
const SEED_WITH_OUTAGE = 2;

async function plansOf(definition: object) {
  const system = defineSystem(definition);
  await loadPrograms(system);
  // A stated recovery also limits the wait of a final check that fails, which no run here needs.
  const plans = SEEDS.map((seed) => system.generate(seed)).map(({ profile, plan, span, acceptanceSteps }) =>
    JSON.stringify([profile, plan, span.chaos, span.recovery, acceptanceSteps]),
  );
  return { system, plans };
}

async function outcomeOf(definition: object) {
  const { system, plans } = await plansOf(definition);
  const { hash, verdict, properties } = await runSystem(system, SEED_WITH_OUTAGE);
  return { plans, hash, verdict, properties };
}

it('has the default of every option', () => {
  const available = [...Object.keys(DEFAULTS), ...WITHOUT_DEFAULT].sort();
  const listed = (): string[] => {
    try {
      defineSystem({ unknown: 1 });
      return [];
    } catch (error) {
      return String(error).split('available: ')[1].split(', ').sort();
    }
  };
  expect(listed()).toEqual(available);
});

describe.each(Object.entries(SYSTEMS))('%s', (name, definitionOf) => {
  const project = () => temporaryProject({ 'relay.mjs': RELAY, 'counter.mjs': COUNTER });

  // Only the default shortens the recovery of a service.
  const numbers = [{ duration: MINUTE }, ...(name.includes('service') ? [] : [{ recovery: 10 * SECOND }])];

  it.each(numbers)('runs the same with %o, the number of a default', async (stated) => {
    const folder = project();
    const [plain, explicit] = [definitionOf({}, folder), { ...definitionOf({}, folder), ...stated }];
    expect(await outcomeOf(explicit)).toEqual(await outcomeOf(plain));
  });

  it('runs the same with all defaults stated, in any spelling', async () => {
    const folder = project();
    const expected = await outcomeOf(definitionOf({}, folder));
    const spellings = fc.record(
      Object.fromEntries(
        Object.entries(DEFAULTS).map(([option, values]) => [option, fc.constantFrom(...values)]),
      ),
    );
    await fc.assert(
      fc.property(spellings, async (all) => {
        const definition = { ...all, ...definitionOf(OF_NODES, folder) };
        expect(await outcomeOf(definition)).toEqual(expected);
      }),
      { seed: 1, numRuns: 3, endOnFailure: true },
    );
  });
});
