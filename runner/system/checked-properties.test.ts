import { expect, it } from 'vitest';
import { testHost } from '../../gates/system/test-host.ts';
import { isObjective } from '../../sim/index.ts';
import { createBackend } from '../create-backend.ts';
import { propertyChoice } from './checked-properties.ts';

const MEASURED = './dev/released/413a96f4/project/measured.yaml';

const open = (properties: string[] | null, scenario = 'chaos') =>
  createBackend(testHost()).open(scenario, { nodes: null, durationMicros: null, config: null, properties });
const idsOf = (properties: readonly { id: string }[]) => properties.map(({ id }) => id);

it('an exclusion keeps the default scenario, and all its other properties and requirements', () => {
  const [all, filtered] = [open(null), open(['not lemma'])];
  const others = idsOf(all.properties.filter(({ tier }) => tier !== 'lemma'));
  expect(filtered.substitute).toBeUndefined();
  expect(idsOf(filtered.properties)).toEqual(others);
  expect(filtered.required).toEqual(all.required.filter((id) => others.includes(id)));
});

it('the former tier conformance selects the lemmas, and excludes nothing', () => {
  expect(idsOf(open(['conformance']).properties)).toEqual(idsOf(open(['lemma']).properties));
  expect(idsOf(open(['not conformance']).properties)).toEqual(idsOf(open(null).properties));
});

it('a tier selects its members beside the objectives of the scenario', () => {
  const objectives = idsOf(open(null, MEASURED).properties.filter(isObjective));
  const ids = idsOf(open(['documented', 'not converges-in-3s'], MEASURED).properties);
  expect(objectives).not.toEqual([]);
  expect(ids).toEqual(expect.arrayContaining([...objectives, 'warns-when-leaderless']));
  expect(ids.filter((id) => ['converges-in-3s', 'log-matching'].includes(id))).toEqual([]);
});

it.each([
  [['not log-maching'], 'did you mean log-matching?'],
  [['lemma', 'not lemma'], 'excludes every property'],
])('rejects %j', (items, message) => {
  expect(() => open(items, 'swarm')).toThrow(message);
});

it('the id of a deleted property selects and requires its successor, but does not exclude it', () => {
  const form = { propertiesOf: () => [{ id: 'implying', formerIds: ['deleted'] }, { id: 'other' }] };
  expect(propertyChoice(['deleted'], {}, form)).toMatchObject({ ids: ['implying'], required: ['implying'] });
  expect(propertyChoice(['not deleted'], {}, form).ids).toEqual(['implying', 'other']);
});
