import { expect, it } from 'vitest';
import { createWorld, defineSystem } from '../../../../sim/index.ts';
import { loadPrograms } from '../../runtime/load-programs.ts';
import { runToEnd } from '../../runtime/settle.ts';
import { programWith } from '../../testing/observed-run.ts';

const SERVER = `
  import { createServer } from 'node:net';
  createServer(async (socket) => {
    socket.write('before');
    await new Promise((resolve) => setTimeout(() => (resolve(), process.exit(0)), 10));
    socket.write('after');
  }).listen(80);`;

const CLIENT = `
  import { connect } from 'node:net';
  setTimeout(() => connect(80, 'server').on('error', () => {}).resume(), 100);`;

it('sends nothing that a pending promise callback writes after the exit', async () => {
  const system = defineSystem({
    nodes: { server: programWith(SERVER), client: programWith(CLIENT) },
    faults: [],
  });
  await loadPrograms(system);
  const sent = new Set();
  const world = createWorld({
    ...system.build(system.generate(1), true),
    watch: [() => ({ onSend: (_from, _to, { kind, data }) => void (kind === 'data' && sent.add(data)) })],
  });
  await runToEnd(world);
  expect([...sent]).toEqual(['before']);
});
