import { expect, it } from 'vitest';
import { specOf } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';
import { calmerProfiles } from './calmer-profile.ts';

const profileOf = (setup: ScriptedRun = {}) =>
  specOf({ ...setup, network: { order: 'fifo', ...setup.network } }).profile;

it.each([
  ...[{ loss: 0.1 }, { duplicate: 0.1 }, { order: 'any' as const }].map((network) => profileOf({ network })),
  profileOf({ driftPpm: 1 }),
  profileOf({ diskLatency: [10, 10] }),
  { ...profileOf(), maxOpenCalls: 2 },
  profileOf({ network: { latency: [900, 900] } }),
])('removes the only irregularity of a profile (%#)', (profile) => {
  expect([...calmerProfiles(profile)]).toEqual([profileOf()]);
});

it('tries both ends and the middle of a range of delays', () => {
  expect(
    [...calmerProfiles(profileOf({ diskLatency: [2, 9] }))].map(({ disk }) => disk.latency.join()),
  ).toEqual(['0,0', '2,2', '9,9', '5,5']);
});
