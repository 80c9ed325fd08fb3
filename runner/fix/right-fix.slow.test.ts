import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

/** A failure that was kept because two reads shared one round under read-index. */
const SHARED_ROUND = `name: chaos-shrunk
summary: "reads-by-lease as in chaos, seed 1: ctrl1 serves a read by its lease, although reads are set to read-index."
seed: 1
system: controllers
cluster:
  nodes: 2
  config:
    raft: { reads: read-index }
network: { latency: 125ms }
disk: { latency: 0s, groupCommit: true }
workload: { clients: 2, rate: 0/s }
duration: 5s
recovery: 0s
faults: []
requests:
  - { at: 0s, client: client1, get: { key: 0 } }
  - { at: 1.908s, client: client2, get: { key: 0 } }
properties: [ reads-by-lease ]
shrunkWith:
  simulator: 02182d180ffe89f1
  property: reads-by-lease
  nearby: 13/20
`;

async function run(scenario: string, ...argv: string[]): Promise<number> {
  writeFileSync(join(sandbox.directory, 'stored.yaml'), scenario);
  return sandbox.run(
    createBackend(sandbox.host()),
    '--scenario',
    './stored.yaml',
    '--require-complete',
    ...argv,
  );
}

it('correct code decides a property that only its bug could violate', async () => {
  expect(await run(SHARED_ROUND, '--nearby', '10'), sandbox.stdout).toBe(0);
});

it('a step rule that is required, but not exercised, names the steps that it needs', async () => {
  const handwritten = SHARED_ROUND.replace(/^properties:[^]*/m, '').replace(
    /^name: .*\n.*/,
    'name: a\nsummary: b',
  );
  expect(await run(handwritten, '--properties', 'snapshots-take-effect')).toBe(4);
  expect(sandbox.stdout.replace(/\s+/g, ' ')).toContain("It needs a step on 'snapshot', in the situation");
});
