import { expect, it } from 'vitest';
import type { Fault } from '../primitives/plan/fault-plan.ts';
import { faultName, faultWord } from './released-names.ts';

it.each([
  [{ kind: 'pause', clock: 'stopped' }, 'suspend', 'suspend'],
  [{ kind: 'restart', version: 'next' }, 'restart', 'upgrade'],
  [{ kind: 'restart', version: 'old' }, 'restart', 'downgrade'],
  [{ kind: 'isolate', only: 'dns' }, 'isolate', 'isolate'],
])('names %j', (fault, name, word) => {
  expect(faultName(fault as Fault)).toEqual(name);
  expect(faultWord(fault as Fault)).toEqual(word);
});
