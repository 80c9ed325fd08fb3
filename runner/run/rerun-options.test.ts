import { expect, it } from 'vitest';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import { rerunOptions } from './rerun-options.ts';

const DEFAULTS = {
  scenario: DEFAULT_SYSTEM.catalogue.standard,
  nodes: null,
  durationMicros: null,
  config: null,
  mutant: null,
  properties: null,
};

it.each([
  ['', {}],
  ['--system ./ring.ts --upgrade-from v1', { scenario: './ring.ts', upgradeFrom: 'v1' }],
  ['--scenario calm --nodes 3', { scenario: 'calm', nodes: 3 }],
  ['--duration 2s --config a.yaml --config b.cfg', { durationMicros: 2e6, config: ['a.yaml', 'b.cfg'] }],
  ['--duration 2001ms --mutant a', { durationMicros: 2_001_000, mutant: 'a' }],
  ['--duration 2001us --properties a,b', { durationMicros: 2_001, properties: ['a', 'b'] }],
])('repeats a run with the options "%s"', (options, request) => {
  expect(rerunOptions({ ...DEFAULTS, ...request } as never).join(' ')).toBe(options);
});
