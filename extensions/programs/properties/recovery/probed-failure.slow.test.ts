import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../../../cli/testing/sandbox.ts';
import { createBackend } from '../../../../runner/create-backend.ts';

const APP = `
let calls = 0;
export function work() {
  if (++calls === 2) setTimeout(() => null.total);
}
setInterval(() => {}, 60_000);
`;

/** The plan has no request. Only a property sends some, in the recovery. */
const SYSTEM = `
import { SECOND, defineSystem, program } from 'lockstep';
const prober = {
  name: 'prober',
  properties: [{ id: 'asks', sentence: 'It asks.', requirements: [], kind: 'eventually' }],
  monitor(view, report) {
    report.wakeAt(view.recoveryFrom + SECOND);
    return { onWake: () => [1, 2, 3].forEach(() => report.probe(0, { call: 'work', with: [] })) };
  },
};
export default defineSystem({
  nodes: { app: program('./app.mjs') },
  duration: 5 * SECOND,
  requests: [],
  faults: [],
  properties: [prober],
});
`;

it("shrinks a failure that needs another property's requests to a scenario that has them", async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
  writeFileSync(join(sandbox.directory, 'app.mjs'), APP);
  writeFileSync(join(sandbox.directory, 'probed.mjs'), SYSTEM);

  expect(await run('--system', './probed.mjs', '--seed', '1'), sandbox.stderr).toBe(1);

  expect(sandbox.stderr).not.toContain('not shrunk');
  const scenario = './reports/out/probed-1/scenario.yaml';
  expect(readFileSync(join(sandbox.directory, scenario), 'utf8').match(/call: work/g)).toHaveLength(2);
  expect(await run('--scenario', scenario)).toBe(1);
});
