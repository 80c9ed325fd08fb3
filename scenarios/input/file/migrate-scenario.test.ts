import { expect, it } from 'vitest';
import { TIER_SUCCESSORS } from '../../properties/former-ids.ts';
import { parseScenario } from './parse-scenario.ts';

it('the id of a deleted property selects its successor, but does not exclude it', () => {
  const lines = [
    'name: x',
    'summary: y',
    'properties: [deleted, implying, other]',
    'exercise: [conformance, not deleted, not conformance]',
    'shrunkWith: { simulator: abc, property: deleted }',
  ];
  const successors = [{ id: 'implying', formerIds: ['deleted'] }, ...TIER_SUCCESSORS];
  const vocabulary = { properties: ['implying', 'other'], successors };
  expect(parseScenario('x.yaml', lines.join('\n'), vocabulary)).toMatchObject({
    scenario: {
      properties: ['implying', 'other'],
      exercise: ['conformance', 'not deleted', 'not conformance'],
      shrunkWith: { property: 'implying' },
    },
  });
});

function shrunkWith(version: string, keys = '') {
  const text = `name: x\nsummary: y\nsystem: controllers\nbalancer: {}\nshrunkWith: { ${version} property: p }\n${keys}`;
  const parsed = parseScenario('x.yaml', text, { properties: ['p'] });
  return parsed.ok ? parsed.scenario : expect.fail(text);
}

it('a shrunk scenario of version 1 keeps the behaviour that it was written with', () => {
  expect(shrunkWith('')).toMatchObject({
    disk: { groupCommit: false },
    cluster: { config: { controller: { forwarding: false } } },
    balancer: { handshakes: false },
  });
  expect(shrunkWith('', 'disk: { groupCommit: true }').disk).toEqual({ groupCommit: true });
});

it('a shrunk scenario of version 2 has the defaults of any other', () => {
  expect(Object.keys(shrunkWith('version: 2,'))).toEqual([
    'name',
    'summary',
    'system',
    'balancer',
    'shrunkWith',
  ]);
});
