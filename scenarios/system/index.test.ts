import { expect, it } from 'vitest';
import { createBackend } from '../../runner/create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { openScenario } from '../runs/generate/testing/open-scenario.ts';

it.each(['calm', 'leader-failover', 'lying-discovery'])(
  'a run of %s counts its generated clients, but not the operator, balancer or services',
  (name) => {
    const sandbox = new Sandbox();
    sandbox.remove();
    const generated = generateRun(openScenario(name), 1);
    const changes = { nodes: null, durationMicros: null, config: null, properties: null };
    const { nodes, clients } = createBackend(sandbox.host()).open(name, changes).prepare(1);
    expect({ nodes, clients }).toEqual({
      nodes: generated.voters + generated.spares,
      clients: generated.clients,
    });
  },
);
