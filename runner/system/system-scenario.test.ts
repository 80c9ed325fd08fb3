import { expect, it } from 'vitest';
import { OPERATION_KINDS, always, defineSystem } from '../../sim/index.ts';
import { scriptedProcess } from '../../sim/testing/scripted-process.ts';
import { inputOf, scenarioOf } from './scenario-input.ts';
import { parseSystemScenario, printSystemScenario } from './system-scenario.ts';

const system = defineSystem({
  nodes: { a: scriptedProcess({}) },
  properties: [always('fine', () => true)],
  network: { latency: '50ms..200ms', loss: '1%' },
});
const title = { name: 'some', summary: 'some', system: './system.ts' };

it.each([
  [{}, { latency: [50_000, 200_000], loss: 0.01 }],
  [{ generate: ['network'] }, { latency: [50_000, 200_000], loss: 0.01 }],
  [{ network: { order: 'fifo' } }, { latency: [50_000, 200_000], loss: 0, order: 'fifo' }],
  [{ network: { latency: [1, 2] } }, { latency: [1, 2], loss: 0 }],
])("combines the system's network with a file that has %j", (keys, expected) => {
  expect(inputOf({ ...title, ...keys }, 1, system).profile.network).toMatchObject(expected);
});

it("keeps a network that shrinking has made calmer than the system's", () => {
  const input = inputOf({ ...title, network: { latency: [1, 2] } }, 1, system);

  expect(inputOf(scenarioOf(title, input), 1, system)).toEqual(input);
});

const cluster = defineSystem({
  nodes: { a: scriptedProcess({}) },
  consensus: { role: String, term: Number },
});

it.each([
  [cluster, "{ at: 1s, crash: '@leader' }", undefined],
  [cluster, "{ at: 1s, after: elected, crash: '@actor' }", undefined],
  [cluster, "{ at: 1s, crash: '@actor' }", '@actor without a state'],
  [cluster, "{ at: 1s, crash: '@witness' }", '@witness'],
  [system, "{ at: 1s, crash: '@leader' }", '@leader'],
])('accepts only the symbols that mean something (%#)', (of, fault, found) => {
  const text = `name: some\nsummary: some\nsystem: ./system.ts\nfaults:\n  - ${fault}\n`;
  const read = parseSystemScenario('some.yaml', text, { system: of, properties: [] });

  expect('problems' in read ? read.problems[0]?.found : undefined).toEqual(
    found && expect.stringContaining(found),
  );
});

it.each([
  [{}, true],
  [{ measures: { failoverMs: { max: 1000 } } }, true],
  [{ outage: 1_000_000 }, false],
])('with the objectives %j, generated requests wait for a leader: %s', (objectives, expected) => {
  const asked = defineSystem({
    nodes: { a: scriptedProcess({}) },
    requests: { a: ['write'] },
    consensus: { role: String, term: Number },
  });
  const { requests } = inputOf({ ...title, generate: ['all'], objectives }, 3, asked).plan;

  expect(requests.some(({ after }) => after?.state === 'leader-serving')).toBe(expected);
});

it('says which option gives a system a leader', () => {
  const text = "name: some\nsummary: some\nsystem: ./system.ts\nfaults:\n  - { at: 1s, crash: '@leader' }\n";
  const read = parseSystemScenario('some.yaml', text, { system, properties: [] });

  expect('problems' in read && read.problems[0]?.expected).toContain('the option consensus');
});

it('reads the operations and the acceptance steps of generated runs as it has printed them', () => {
  const operations = Object.fromEntries(OPERATION_KINDS.map((kind) => [kind, () => ({})]));
  const operated = defineSystem({
    nodes: { a: scriptedProcess({}), b: scriptedProcess({}) },
    consensus: { role: String, term: Number, configuration: () => null, operations },
  });
  for (let seed = 1; seed <= 20; seed += 1) {
    const input = operated.generate(seed);
    const text = printSystemScenario(scenarioOf(title, input), operated);
    const read = parseSystemScenario('some.yaml', text, { system: operated, properties: [] });

    expect(inputOf(read, seed, operated)).toEqual(input);
  }
});
