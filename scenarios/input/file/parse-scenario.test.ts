import { expect, it } from 'vitest';
import { parseScenario } from './parse-scenario.ts';

it('the id of a deleted property selects the one that implies it', () => {
  const lines = [
    'name: x',
    'summary: y',
    'properties: [deleted, implying, other]',
    'exercise: [lemma, not deleted]',
    'shrunkWith: { simulator: abc, property: deleted }',
  ];
  const successors = [{ id: 'implying', formerIds: ['deleted'] }];
  const vocabulary = { properties: ['implying', 'other'], successors };
  expect(parseScenario('x.yaml', lines.join('\n'), vocabulary)).toMatchObject({
    scenario: {
      properties: ['implying', 'other'],
      exercise: ['lemma', 'not implying'],
      shrunkWith: { property: 'implying' },
    },
  });
});
