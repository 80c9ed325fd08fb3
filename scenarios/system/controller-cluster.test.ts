import { describe, expect, it } from 'vitest';
import { scenarioForm } from './scenario-form.ts';
import { SCENARIO_NAMES, scenarioText } from '../testing/scenario-files.ts';

describe('the built-in scenarios of the controller cluster', () => {
  it('have exactly the documented names', () => {
    expect(SCENARIO_NAMES).toEqual([
      'calm',
      'changes-at-elections',
      'chaos',
      'clients-in-failover',
      'contested-logs',
      'controller-chaos',
      'crash-restart',
      'deposed-leaders',
      'dynamic-membership',
      'episodes',
      'eviction',
      'flapping-leader',
      'held-back-handovers',
      'isolation',
      'jitter',
      'join-validation',
      'late-answers',
      'leader-failover',
      'leaderless-warning',
      'lost-disks',
      'lying-discovery',
      'membership',
      'one-way',
      'ordinary-failover',
      'partial-partition',
      'partition',
      'preferred-leader',
      'regions',
      'replacement-in-place',
      'rolling-replacement',
      'single-leader',
      'slow-network',
      'small-clusters',
      'status-accuracy',
      'status-convergence',
      'stress-11',
      'stress-25',
      'swarm',
      'two-clusters-one-node',
      'wiped-twice',
    ]);
  });

  it.each(SCENARIO_NAMES)('include %s, which parses without problems and is named after its file', (name) => {
    const reading = scenarioForm.read(`${name}.yaml`, scenarioText(name));
    expect(reading).toMatchObject({ value: { name } });
  });
});
