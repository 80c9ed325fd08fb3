import { expect, it } from 'vitest';
import { always } from '../../checks/invariants/always.ts';
import { scriptedProcess, scriptedProgram } from '../../testing/scripted-process.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { createConfigurer } from './configured-system.ts';
import type { SystemTemplate } from './system-definition.ts';
import { normalize } from './normal-definition.ts';

const [pure, program] = [scriptedProcess({}), scriptedProgram()];
const fine = always('fine', () => true);
const configured = (parts: Partial<SystemTemplate>) =>
  createConfigurer(normalize({ nodes: { a: pure }, properties: [fine], ...parts }))();

it('sorts the nodes by their roles', () => {
  const system = configured({
    nodes: {
      a: pure,
      b: program,
      db: { process: scriptedProgram({ isDatabase: true }), group: 'service' },
      http: scriptedProgram({ isClient: true }),
      user: { process: program, group: 'client' },
    },
  });
  expect(system).toMatchObject({
    members: ['a', 'b', 'http'],
    clients: ['user'],
    servers: ['b', 'db'],
    databases: ['db'],
    programs: { length: 4 },
  });
});

it('evaluates the first and the latest settings only once', () => {
  const seen: unknown[] = [];
  const configure = createConfigurer(
    normalize({
      properties: [fine],
      nodes({ n }) {
        seen.push(n);
        return { a: pure };
      },
    }),
  );
  for (const n of [1, 2, 2, 1, 2, 3, 2]) configure({ n });
  expect(seen).toEqual([1, 2, 3, 2]);
});

it('asks the first program for default properties, whatever else is checked', () => {
  const a = scriptedProgram({
    defaultProperties: ({ hasDatabase }) => [always(`database ${hasDatabase}`, () => true)],
  });
  const names = (b: object, parts = {}) =>
    configured({ nodes: { a, b: scriptedProgram(b) }, properties: [], ...parts })
      .properties.map(({ name }) => name)
      .join();
  expect(names({})).toBe('database-false');
  expect(names({ isDatabase: true })).toBe('database-true');
  expect(names({ invariants: [fine] })).toBe('database-false');
  expect(names({}, { objectives: { p50: 1 } })).toBe('database-false');
  expect(names({}, { objectives: { p50: 1 }, properties: [fine] })).toBe('fine,database-false');
  expect(names({}, { properties: [fine], defaultProperties: false })).toBe('fine');
  expect(
    configured({ nodes: { a: scriptedProgram({ invariants: [fine] }) }, properties: [] }).properties,
  ).toEqual([]);
});

it.each<[Partial<SystemTemplate>, boolean, boolean]>([
  [{}, true, false],
  [{ faults: ['kill'] }, true, true],
  [{ faults: ['cut'] }, false, false],
  [{ faults: ['clientCrash'] }, false, true],
  [{ faults: ['crash'], atMost: { clientsDown: 0 } }, true, false],
])('tells the model checker who may crash with %j', (parts, ...expected) => {
  expect(
    configured({ nodes: { a: pure, b: { process: pure, group: 'client' } }, ...parts })
      .searchSubject()
      .nodes.map(({ mayCrash }) => mayCrash),
  ).toEqual(expected);
});

it('gives a run the kinds of message that its triggers name, and the sources of its nodes', () => {
  const input = specOf({
    faults: [{}, { message: 'vote' }].map((kind) => [
      0,
      { kind: 'crash', node: 'a', when: { on: 'send', n: 1, ...kind } },
    ]),
  });
  const system = configured({
    nodes: { a: pure, b: { process: scriptedProgram({ sources: () => ['code'] }) } },
  }).systemFor(input);
  expect(system.messageKinds.slice(0, 2)).toEqual(['vote', '']);
  expect(system.sources?.()).toEqual([pure.start.toString(), pure.step.toString(), 'code']);
  expect(system.deployment).toBeUndefined();
  expect(system.faultModel).toBeUndefined();
});
