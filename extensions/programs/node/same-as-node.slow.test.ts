import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../runtime/program.ts';
import { simulate } from '../script/simulate.ts';

const FOLDER = new URL('../testing/same-as-node/', import.meta.url);
/**
 * Helper files, which the test programs import, have an extra part in their name and are not run themselves.
 */
const programs = readdirSync(FOLDER).filter((name) => /^[^.]+\.[cm]?[jt]s$/.test(name));

/** Runs a program, and returns its output and how it exited. */
interface Outcome {
  readonly text: string;
  readonly exitCode: number | null;
}

/** Warnings are written to another stream. */
const env = { NODE_NO_WARNINGS: '1' };

function onRealMachine(file: string): Outcome {
  const own = { ...env, PATH: process.env['PATH'] };
  const { stdout, status } = spawnSync(process.execPath, [file], {
    encoding: 'utf8',
    env: own,
    timeout: 20_000,
  });
  return { text: stdout.trim(), exitCode: status };
}

async function runSimulated(file: string): Promise<Outcome> {
  let outcome: Outcome = { text: '', exitCode: null };
  await simulate(1, async (world) => {
    // One program logs this as it exits after an uncaught error.
    const machine = program(file, { env, restart: false, tolerate: ['exit 4'] });
    await Promise.race([world.start('machine', machine), world.sleep('1s')]);
    await world.sleep('20s');
    const { exitCode } = world.state('machine') as { exitCode: number };
    outcome = { text: world.logs('machine').join('\n'), exitCode };
  });
  return outcome;
}

it.each(programs)('%s behaves the same in a simulation as on a real machine', async (name) => {
  const file = fileURLToPath(new URL(name, FOLDER));
  const real = onRealMachine(file);
  expect(real.text).not.toBe('');
  expect(await runSimulated(file)).toEqual(real);
});

it("emits Node's once-per-process warnings again in each start of a program", async () => {
  const file = fileURLToPath(new URL('warnings.mjs', FOLDER));
  const first = await runSimulated(file);
  expect(await runSimulated(file)).toEqual(first);
});

it("does not report an earlier run's error of OpenSSL", async () => {
  const file = fileURLToPath(new URL('openssl-errors.mjs', FOLDER));
  await runSimulated(file);
  expect(await runSimulated(file)).toEqual(onRealMachine(file));
});
