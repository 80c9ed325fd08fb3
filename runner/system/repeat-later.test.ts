import { expect, it } from 'vitest';
import { ConfigurationError } from '../../platform/programs/program-error.ts';
import { ImpureProcessError } from '../../sim/index.ts';
import { faultOf } from './repeat-later.ts';

const position = { file: 'own.ts', line: 3, column: 1 };

it.each([
  ['call', new Error('a clock'), 'nondeterminism', position],
  ['change', new Error('a frozen object'), 'system', position],
  ['call', new ConfigurationError('an option'), 'system', null],
] as const)('reports an impure %s, caused by %s, with the kind %s', (impurity, cause, kind, expected) => {
  const error = new ImpureProcessError(impurity, 'impure', cause);
  const located = faultOf(error, () => [{ name: 'step', path: '/own.ts', position }]);
  expect(located.kind).toEqual(kind);
  expect(located.position ?? null).toEqual(expected);
  expect(faultOf(error, () => [])).toMatchObject({ kind, message: 'impure', cause });
});
