import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { globalSettingDoubts } from './arbitrary-doubts.ts';

it('doubts each global setting of fast-check for which a gate has no option of its own', () => {
  const before = fc.readConfigureGlobal();
  onTestFinished(() => fc.configureGlobal(before));
  fc.configureGlobal({});
  expect(globalSettingDoubts({})).toEqual([]);
  fc.configureGlobal({ numRuns: 1000, seed: 7 });
  expect(globalSettingDoubts({})).toHaveLength(2);
  expect(JSON.stringify(globalSettingDoubts({ seed: 0 }))).toContain('numRuns');
  expect(globalSettingDoubts({ budget: '1s', seed: 0 })).toEqual([]);
});
