import { expect, it } from 'vitest';
import { checklistOf } from '../../reports/checklist/checklist.ts';
import { propertiesOf } from '../../scenarios/system/known-properties.ts';

const infos = propertiesOf('controllers', {}, true).filter(({ kind }) => kind !== 'sometimes');
const promises = infos.filter(({ headline }) => headline?.kind === 'main').map(({ id }) => id);

function crossedIn(violation: { readonly property: string; readonly protects: string }): readonly string[] {
  const results = infos.map(({ id, kind }) => ({
    id,
    kind,
    status: id === violation.property ? 'violated' : 'held',
    exercised: 1,
  }));
  const { rows } = checklistOf({ infos, results, measures: {}, violations: [violation] });
  return rows.filter(({ status }) => status === 'violated').map(({ property }) => property);
}

it('gives each violated property of the cluster the only cross, even if it supports a promise', () => {
  const crossed = infos.map(({ id }, at) =>
    crossedIn({ property: id, protects: promises[at % promises.length] }),
  );
  expect(crossed).toEqual(infos.map(({ id }) => [id]));
});
