import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

/** Runs a scenario of a system in which `a` sends a ping to `b`, and `b` must not restart. */
async function runScenario(plan: string, options = '') {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const system = `import { always, defineSystem } from 'lockstep';
    const member = {
      timers: ['send'],
      start(self, disk, _incarnation, _now, out) {
        out.save(true);
        if (self === 0) out.setTimer('send', '1s', '1s');
        return { hasRestarted: disk.kind === 'durable' };
      },
      step(state, input, _now, out) {
        if (input.kind === 'timer') out.send(1, { kind: 'ping' });
        return state;
      },
    };
    export default defineSystem({
      nodes: { a: member, b: member },
      properties: [always('b stays up', (world) => world.state('b')?.hasRestarted !== true)],
      ${options}
    });`;
  writeFileSync(join(sandbox.directory, 'system.js'), system);
  writeFileSync(
    join(sandbox.directory, 'aimed.yaml'),
    `name: aimed\nsummary: aimed\nsystem: ./system.js\nduration: 5s\n${plan}\n`,
  );
  const argv = ['--scenario', 'aimed.yaml', '--seeds', '1..2', '--jobs', '1', '--no-shrink'];
  return { code: await sandbox.run(createBackend(sandbox.host()), ...argv), output: sandbox.stdout };
}

const crashAfter = (kind: string) => `faults: [{ at: 0s, after: ${kind}, crash: '@peer', for: 1s }]`;

it('a fault waits for a kind of message that the system has not declared', async () => {
  const { code, output } = await runScenario(crashAfter('ping'));
  expect(code).toBe(1);
  expect(output).toContain('b-stays-up');
});

it.each([crashAfter('pong'), 'requests: [{ at: 0s, after: pong, node: a, body: 1 }]'])(
  'a campaign is vacuous, and lists the kinds that were sent, with %s',
  async (plan) => {
    const { code, output } = await runScenario(plan);
    expect(code).toBe(4);
    expect(output).toMatch(/can\s+wait\s+for:\s+ping\./);
  },
);

it('a declared kind need not be sent', async () => {
  expect(await runScenario(crashAfter('pong'), "messageKinds: ['pong']")).toMatchObject({ code: 0 });
});
