import { runInNewContext } from 'node:vm';
import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { formatted } from '../../dev/lint/testing/format.ts';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { SCENARIO_NAMES, scenarioText } from '../testing/scenario-files.ts';
import { scenarioSchema } from '../input/file/scenario-schema.ts';
import { scenarioArbitrary } from '../input/file/testing/scenario-arbitrary.ts';
import { scenarioJsonSchema } from './testing/scenario-schema.ts';
import { scenarioReference } from './testing/scenario-reference.ts';

const validate = new Ajv({ strict: true, strictRequired: false }).compile(scenarioJsonSchema());

const base = { name: 'x', summary: 'y' };

describe('the JSON schema of scenario files', () => {
  it('matches the file in the repository (npx vitest run scenarios/schema -u)', async () => {
    const text = await formatted('scenario.schema.json', JSON.stringify(scenarioJsonSchema()));
    await expect(text).toMatchFileSnapshot('scenario.schema.json');
  });

  it('matches docs/reference/scenario-reference.md (npx vitest run scenarios/schema -u)', async () => {
    await expect(scenarioReference(scenarioJsonSchema())).toMatchFileSnapshot(
      '../../docs/reference/scenario-reference.md',
    );
  });

  it.each(SCENARIO_NAMES)('accepts the built-in scenario %s', (name) => {
    const text = scenarioText(name);
    validate(parse(text));
    expect(validate.errors).toBeNull();
  });

  it('accepts every scenario that can be printed', async () => {
    await fc.assert(
      fc.property(scenarioArbitrary, (scenario) => {
        validate(scenarioSchema.print(scenario));
        expect(validate.errors).toBeNull();
      }),
      { seed: 1 },
    );
  });

  it.each(patterns())('quickly rejects a long text that begins like %s', async (pattern) => {
    const expression = new RegExp(pattern, 'u');
    await fc.assert(
      fc.property(fc.stringMatching(expression), (text) => {
        const long = `${text.repeat(50)}\n`;
        // A regular expression that backtracks can only be interrupted from outside.
        expect(runInNewContext('expression.test(long)', { expression, long }, { timeout: 10_000 })).toBe(
          false,
        );
      }),
      { numRuns: 20, seed: 1, endOnFailure: true },
    );
  });

  it.each<[string, unknown]>([
    ['a misspelt key', { ...base, durration: '5m' }],
    ['a misspelt key further down', { ...base, network: { latncy: '5ms' } }],
    ['a misspelt fault', { ...base, faults: [{ at: '1s', isolat: 'ctrl1' }] }],
    ['a fault without its time', { ...base, faults: [{ isolate: 'ctrl1' }] }],
    ['a misspelt symbol', { ...base, faults: [{ at: '1s', isolate: '@leadr' }] }],
    ['a duration without its unit', { ...base, duration: 300 }],
    ['a negative duration', { ...base, duration: '-5m' }],
    ['a share without its sign', { ...base, network: { loss: 5 } }],
    ['no nodes', { ...base, cluster: { nodes: 0 } }],
    ['a misspelt word', { ...base, network: { order: 'fiffo' } }],
    ['a misspelt kind of chaos', { ...base, chaos: { kinds: { isolation: 1 } } }],
    ['neither link nor node', { ...base, faults: [{ at: '1s', flap: { up: '1s', down: '1s' } }] }],
    ['a scenario without a name', { summary: 'y' }],
    ['a list', []],
  ])('rejects %s', (_what, value) => {
    expect(validate(value)).toBe(false);
  });
});

/** Returns the schema's regular expressions that must match a whole text. */
function patterns(): readonly string[] {
  const found = new Set<string>();
  JSON.stringify(scenarioJsonSchema(), (key, value: unknown) => {
    if (key === 'pattern' && typeof value === 'string' && value.endsWith('$')) found.add(value);
    return value;
  });
  return [...found];
}
