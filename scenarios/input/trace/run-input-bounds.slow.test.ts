import { describe, expect, it } from 'vitest';
import { SCENARIO_NAMES } from '../../testing/scenario-files.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { validateBounds } from './run-input-bounds.ts';

/** Returns a seed's generated run after a round trip through JSON, with one value changed. */
function forged(scenario: string, path?: string, value?: unknown): unknown {
  const generated: unknown = JSON.parse(JSON.stringify(generateRun(openScenario(scenario), 1)));
  if (path === undefined) return generated;
  const steps = path.split('.');
  const last = steps.pop() ?? '';
  let at = generated;
  for (const step of steps) at = Reflect.get(at as object, step);
  Reflect.set(at as object, last, value);
  return generated;
}

describe("the input in a trace's header", () => {
  it.each(SCENARIO_NAMES)('is accepted for every run that the scenario %s generates', (name) => {
    for (let seed = 1; seed <= 20; seed += 1)
      expect(validateBounds(generateRun(openScenario(name), seed))).toBeNull();
    expect(validateBounds(forged(name))).toBeNull();
  });

  it.each([
    ['controller.heartbeat.interval', 0],
    ['controller.heartbeat.baseTimeout', -1],
    ['controller.heartbeat.dynamicAdjustment', 'yes'],
    ['controller.leaderless.warnAfter', 0.5],
    ['controller.gossip.probeInterval', 0],
    ['controller.join.stepTimeout', undefined],
    ['controller.operate.retryInterval', 0],
    ['controller.eviction.after', 0],
    ['controller.joinAs', 'spectator'],
    ['controller.version', 2],
    ['controller.retry.min', 1e300],
    ['profile.network.duplicate', -0.1],
    ['profile.network.loss', 'some'],
    ['voters', 0],
  ])('is rejected if %s is %s, with that path in the message', (path, value) => {
    expect(validateBounds(forged('status-convergence', path, value))).toMatch(
      new RegExp(`^${path.replaceAll('.', '\\.')}: found .*, expected .+`),
    );
  });
});
