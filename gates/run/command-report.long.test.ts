import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { RACE_SCENARIO, raceSystem } from '../../runner/shrink/testing/race.ts';
import { SECOND } from '../../sim/index.ts';
import { thisTest } from '../current-test.ts';
import { gate } from '../gate.ts';
import { ringSpec } from '../testing/ring-protocol.ts';
import { withScenarios } from './command-report.ts';
import { directoryOf } from './counterexample-files.ts';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  for (const aside of ['', '.old']) rmSync(directoryOf(thisTest()) + aside, { recursive: true, force: true });
});

const CRASH = { at: SECOND, fault: { kind: 'crash', node: 'a', for: 1 } } as const;

/** Returns the message of a gate that fails, and whose scenario runs this system. Returns null if it passes. */
function messageWith(system: string, name = 'race'): string | null {
  const module = join(sandbox.directory, 'race.ts');
  writeFileSync(module, system);
  const scenario = RACE_SCENARIO.replace('./race.ts', module).replace(
    /name: .*\n.*/,
    'name: race\nsummary: a race',
  );
  const spec = withScenarios(
    (seed: number) => ({ ...ringSpec(seed), plan: { faults: [CRASH], requests: [] } }),
    { name, fileOf: () => scenario },
  );
  try {
    gate({ of: fc.integer({ min: 1, max: 99 }), spec, shrinkRuns: 0 });
    return null;
  } catch (error) {
    return String(error);
  }
}

it('a counterexample with a scenario is reported like a seed, and its trace checks a fix', () => {
  const message = messageWith(raceSystem(1000, 1400)) ?? '';
  vi.stubEnv('LOCKSTEP_REPLAY', / replay (\S+shrunk\/trace\.jsonl)/.exec(message)?.[1] ?? 'none');
  vi.spyOn(console, 'log').mockReturnValue();

  expect(message).toMatch(/VIOLATED {2}no-race[^]*report\.html[^]*scenario\.yaml/);
  expect(messageWith(raceSystem(1000, 1400))).toContain('Reproduced');
  expect(messageWith(raceSystem(700, 1000))).toContain('the bug is still there');
  expect(messageWith(raceSystem(1, 0))).toBeNull();
  expect(messageWith(raceSystem(1, 0), 'other')).toContain('a trace of "race-shrunk", and this is "other"');
});

it('a counterexample that the command does not reproduce still fails its gate', () => {
  expect(messageWith(raceSystem(1, 0))).toContain('VIOLATED  one-holder');
});
