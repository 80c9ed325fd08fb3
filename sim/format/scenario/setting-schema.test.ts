import { expect, it } from 'vitest';
import { readWith } from '../testing/read-with.ts';
import { settingField } from './setting-schema.ts';

it.each([
  [{ kind: 'count', default: [2, 3], from: 2, to: 4 }, '2..3', ['1', '5']],
  [{ kind: 'duration', default: 2, from: 2, to: 4 }, '2us', ['1us', '5us']],
  [{ kind: 'share', default: 0.2, from: 0.2, to: 0.4 }, '20%', ['19%', '41%']],
  [{ kind: 'flag', default: true }, 'true', ['1']],
] as const)('documents the default of %j, and enforces its limits', (setting, usual, invalid) => {
  for (const summary of ['A. B', 'A. B.']) {
    const { doc, schema } = settingField('key', { ...setting, summary });
    expect(doc).toBe(`A. B. Default ${usual}.`);
    for (const found of invalid) expect(readWith(schema, found)).toMatchObject([{ found }]);
  }
});
