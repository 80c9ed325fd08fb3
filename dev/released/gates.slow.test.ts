import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { faultPlans, gate, seeds, worldProfiles } from 'lockstep/vitest';
import type { GateSummary } from 'lockstep/vitest';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import { checkControllers } from './413a96f4/project/documented.ts';
import { specOf } from './ring.ts';
import { releasedProject } from './testing/released-project.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});

/** The manual's own gate, which finds the bug of its ring. */
function ringGate(): GateSummary {
  const plans = faultPlans({
    nodes: ['a', 'b', 'c'],
    span: 20 * SECOND,
    timeout: 200 * MILLISECOND,
    kinds: ['crash', 'isolate', 'pause', 'slow'],
  });
  return gate({
    of: fc.record({ seed: seeds(), plan: plans, profile: worldProfiles({ duplicate: 0 }) }),
    spec: (drawn) => ({ ...specOf(drawn.seed), ...drawn }),
    runs: 100,
    exercise: ['one-holder'],
  });
}

it('at most one node holds the token', () => {
  expect(ringGate).toThrow(/^VIOLATED {2}one-holder/);

  const sandbox = releasedProject();
  const trace = join(sandbox.directory, 'ring.jsonl');
  writeFileSync(trace, gunzipSync(readFileSync(join(sandbox.directory, 'stored/ring.jsonl.gz'))));
  vi.stubEnv('LOCKSTEP_REPLAY', trace);
  expect(ringGate).toThrow(/^(Reproduced|The code has changed)[^]*\n\nVIOLATED {2}one-holder/);
  sandbox.remove();
});

it('documentedProperties checks a configuration', () => {
  const config = fileURLToPath(new URL('413a96f4/project/documented.yaml', import.meta.url));
  expect(checkControllers(config).runs).toBe(2);
});

describe('an environment variable', () => {
  /** Nothing fails without faults. */
  const calm = (): GateSummary =>
    gate({
      of: seeds(),
      spec: (seed) => {
        const { profile, ...spec } = specOf(seed);
        const network = { ...profile.network, duplicate: 0 };
        return { ...spec, profile: { ...profile, network }, plan: { faults: [], requests: [] } };
      },
      runs: 4,
    });

  it('LOCKSTEP_GATE_RUNS sets the number of runs', () => {
    expect(calm().runs).toBe(4);
    vi.stubEnv('LOCKSTEP_GATE_RUNS', '2');
    expect(calm().runs).toBe(2);
  });

  it('LOCKSTEP_GATE_SEED sets the seed', () => {
    const { hashes } = calm();
    vi.stubEnv('LOCKSTEP_GATE_SEED', 'e007d25');
    expect(calm().hashes).toEqual(calm().hashes);
    expect(calm().hashes).not.toEqual(hashes);
  });

  it('LOCKSTEP_SHARD divides the runs', () => {
    const { hashes } = calm();
    const parts = ['1/2', '2/2'].flatMap((part) => {
      vi.stubEnv('LOCKSTEP_SHARD', part);
      return calm().hashes;
    });
    expect(parts.toSorted()).toEqual(hashes.toSorted());
  });
});
