import { expect, it } from 'vitest';
import { optional, record } from '../yaml/record.ts';
import { OBJECTIVES } from './objectives.ts';
import { expectKnown, propertyList, readScenario } from './scenario-keys.ts';

const schema = record('a scenario', [OBJECTIVES, optional('properties', propertyList, '')]);
const read = (text: string) =>
  readScenario('', text, { noun: '', expected: '' }, schema, (_scenario, _source, top) => {
    for (const reference of top.references) expectKnown(reference, ['safe', 'objective-p50']);
  });

it('adds the stated objectives to a selection of properties', () => {
  expect(read('objectives: { p50: 1s, p99: 2s }\nproperties: [objective-p50]')).toMatchObject({
    properties: ['objective-p50', 'objective-p99'],
  });
  expect(read('objectives: { served: 0.5 }')).toEqual({ objectives: { served: 0.5 } });
});

it('lists all problems in the order of the file', () => {
  expect(read('properties: [save, X]\nz: 1')).toMatchObject({
    problems: [{ nearest: 'safe' }, { found: 'X' }, { line: 2 }],
  });
  expect(read('properties: [save]')).toMatchObject({ problems: [{ nearest: 'safe' }] });
});
