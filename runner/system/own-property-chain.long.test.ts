import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

const SCENARIO = `name: own
summary: a property of the user's fails
system: ./own.ts
cluster: { nodes: 3 }
workload: { clients: 0, rate: 0/s }
duration: 20s
faults: [{ at: 12s, isolate: '@follower' }]`;

it.each([
  ["state.raft.role.kind !== 'leader'", '· role: candidate → leader'],
  ['world.now < 12e6 || listControllers(state).every(({ local }) => local)', '· seen offline: none → ctrl'],
  ['listControllers(state).every(({ isLeader }) => !isLeader)', 'status list: '],
  ['state.raft.commit < 2', '· commit: 1 → 2'],
])(
  "the chain of a user's property of the cluster shows the state that it reads: %s",
  async (holds, change) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const system = `import { always } from 'lockstep';
    import { controllerCluster, controllersOf, listControllers } from 'lockstep/controllers';
    const own = always('own', (world) => controllersOf(world).every(({ state }) => ${holds}));
    export default controllerCluster({ properties: [own] });`;
    writeFileSync(join(sandbox.directory, 'own.ts'), system);
    writeFileSync(join(sandbox.directory, 'own.yaml'), SCENARIO);
    await sandbox.run(
      createBackend(sandbox.host()),
      '--scenario',
      './own.yaml',
      '--seed',
      '1',
      '--no-shrink',
    );
    expect(sandbox.stdout).toContain(change);
    expect(sandbox.stdout).not.toMatch(/\w…/);
  },
);
