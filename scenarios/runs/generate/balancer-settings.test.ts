import { describe, expect, it } from 'vitest';
import { BALANCER_PROFILES } from '../../nodes/balancer/balancer-settings.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { generateRun } from './generate-run.ts';

const SEEDS = Array.from({ length: 60 }, (_, seed) => seed);

const balanced: Scenario = {
  name: 'balanced',
  summary: 'a load balancer and nothing else',
  system: 'controllers',
  balancer: {},
};

describe('generating a load balancer (S3.3, S3.4)', () => {
  it('draws the standard and the fast profile with unchanged settings, and both tcp and http mode', () => {
    const generated = SEEDS.map((seed) => generateRun(balanced, seed).balancer);
    const { standard, fast } = BALANCER_PROFILES;
    const all = new Set(generated.map((each) => JSON.stringify(each)));
    const expected = [standard, fast].flatMap((profile) =>
      (['tcp', 'http'] as const).map((mode) => JSON.stringify({ ...profile, mode, handshakes: true })),
    );
    expect([...all].sort()).toEqual(expected.sort());
  });

  it("respects the file's settings, and lets a check take longer than the interval", () => {
    const stated = {
      ...balanced,
      balancer: { profile: 'fast', fall: [4, 4], timeout: [600_000, 900_000], mode: 'http' },
    } as const satisfies Scenario;
    for (const seed of SEEDS) {
      const generated = generateRun(stated, seed).balancer;
      expect(generated).toMatchObject({ inter: 500_000, fall: 4, rise: 1, mode: 'http' });
      expect(generated?.timeout).toBeGreaterThanOrEqual(600_000);
      expect(generated?.timeout).toBeLessThanOrEqual(900_000);
    }
  });

  it('does not change the other values that the seed generates', () => {
    const { balancer, ...without } = balanced;
    const { balancer: generated, ...others } = generateRun(balanced, 7);
    expect(balancer).toBeDefined();
    expect(generated).toBeDefined();
    expect(others).toEqual(generateRun(without, 7));
  });

  it("sends members a variety of HTTP requests, at about the file's rate", () => {
    const { plan } = generateRun({ ...balanced, workload: { rate: [0, 0], visits: [2, 2] } }, 7);
    const visits = plan.requests.filter(({ node }) => node.startsWith('ctrl'));
    expect(visits.length).toBeGreaterThan(500);
    expect(visits.length).toBeLessThan(700);
    expect(JSON.stringify(visits)).toContain('"HEAD"');
    expect(generateRun(balanced, 7).plan.requests.some(({ node }) => node.startsWith('ctrl'))).toBe(false);
  });
});
