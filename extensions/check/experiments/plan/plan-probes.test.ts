import { expect, it } from 'vitest';
import type { Step } from '../flow/step.ts';
import type { Survey } from '../probes/survey.ts';
import { withRoutes, kindsOf, planProbes } from './plan-probes.ts';

const before = { db: { features: '[{"name":"lamp"},{"name":"chair"}]' } };

function step(line: string, user: string, table: string | null = 'features', status = 200): Step {
  const [method = '', path = '', body = ''] = line.split(' ');
  return {
    request: { method, path, body, headers: { authorization: user } },
    before,
    status,
    changed: table === null ? [] : [`db ${table}`],
  };
}

function planned(recorded: readonly Step[], firstIndex = 0): readonly string[] {
  const steps = withRoutes(recorded).map((each) => ({ ...each, index: firstIndex + each.index }));
  const kinds = kindsOf(steps).map((kind) => {
    const tables = (kind.steps[0]?.changed ?? []).map((name) => name.slice('db '.length));
    const survey = { reads: tables, writes: tables, commits: 1, timing: { silence: 1, aftermath: 1 } };
    return { ...kind, survey: survey as Partial<Survey> as Survey };
  });
  return planProbes(kinds, steps, []).map(({ probe: { kind, subjects } }) =>
    [
      kind,
      ...subjects.map(
        (each) =>
          `${each?.request.method} ${each?.request.path} as ${String(each?.request.headers['authorization'])}`,
      ),
    ].join(', '),
  );
}

it('names routes by what looks like an id, or is the key of a row', () => {
  const lines = [
    'PUT /api/v1/features/lamp/tags/7?x=1',
    'POST /features/search',
    'POST /graphql {"query":"mutation{addItem(id:1){id}}"}',
  ];
  expect(withRoutes(lines.map((line) => step(line, 'ann'))).map(({ route }) => route)).toEqual([
    'PUT /api/v1/features/:id/tags/:id',
    'POST /features/search',
    'POST /graphql addItem',
  ]);
});

it('aims the request of one test at the resource of another, and tries other users', () => {
  const probes = planned([step('PATCH /features/lamp', 'ann'), step('DELETE /features/chair', 'bob')]);
  expect(probes[0]).toBe('race, PATCH /features/lamp as ann');
  expect(probes).toContain('race, PATCH /features/lamp as ann, DELETE /features/lamp as ann');
  expect(probes).toContain('race, PATCH /features/lamp as ann, PATCH /features/lamp as bob');
  expect(probes).toContain('break, DELETE /features/chair as bob');
});

it('leaves out reads, failed requests, and pairs that share no table', () => {
  const probes = planned([
    step('POST /a', 'ann', 'a'),
    step('POST /b', 'ann', 'b'),
    step('GET /a', 'ann', null),
    step('PUT /a', 'ann', null, 401),
  ]);
  expect(probes).toEqual([
    'race, POST /a as ann',
    'race, POST /b as ann',
    'break, POST /a as ann',
    'break, POST /b as ann',
  ]);
});

it('tries each route on its own before any pair, whatever its table is called', () => {
  const probes = planned([step('POST /a', 'ann', 'events'), step('POST /b', 'ann', 'events')]);
  expect(probes.slice(0, 4).map((probe) => probe.split(', ').length)).toEqual([2, 2, 2, 2]);
  expect(probes).toContain('race, POST /a as ann, POST /b as ann');
});

it.each([0, 500])('races request %i against one that was refused after it', (index) => {
  const probes = planned([step('POST /leave/ann', 'ann'), step('POST /leave/bob', 'bob', null, 409)], index);
  expect(probes).toContain('race, POST /leave/ann as ann, POST /leave/bob as bob');
});
