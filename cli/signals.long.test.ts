import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Stream } from '../sim/primitives/random/stream.ts';
import { keyValueGenerator } from '../sim/checks/linearizability/testing/operation-generators.ts';
import { randomHistory } from '../sim/checks/linearizability/testing/random-history.ts';

const LAUNCHER = fileURLToPath(new URL('launch.mjs', import.meta.url));

/** The first launch of a changed tree bundles it, on a machine that may be busy. */
const TIMEOUT_MS = 120_000;

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'lockstep-signals-'));
});
afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

/** The launcher's message for a signal that arrives before the command has loaded. */
const WHILE_LOADING = /^interrupted before the command began\n$/;

/**
 * Runs a command with an open pipe as its standard input, and ends it with a signal. If it had not loaded by
 * then, it is retried with twice the delay.
 */
async function ended(
  entry: string,
  argv: readonly string[],
  signal: NodeJS.Signals,
): Promise<{ code: number | null; said: string }> {
  for (let delayMs = 1_000; ; delayMs *= 2) {
    const outcome = await new Promise<{ code: number | null; said: string }>((resolve, reject) => {
      const child = spawn(process.execPath, [LAUNCHER, entry, ...argv], { cwd: directory });
      let said = '';
      for (const stream of [child.stdout, child.stderr]) {
        stream.setEncoding('utf8').on('data', (piece: string) => (said += piece));
      }
      child.on('error', reject);
      child.on('close', (code) => {
        resolve({ code, said });
      });
      setTimeout(() => child.kill(signal), delayMs);
    });
    const tooEarly = outcome.code === null || WHILE_LOADING.test(outcome.said);
    if (!tooEarly) return outcome;
  }
}

/** A history that no search can decide in time. */
function hardHistory(): string {
  const stream = new Stream('hard');
  const shape = { operations: 2_000, processes: 50, guessed: 0, failed: 2, unknown: 2, silent: 0 };
  const asked = new Map<
    unknown,
    { readonly f: string; readonly key: string | number; readonly value: unknown }
  >();
  return randomHistory(keyValueGenerator({ values: 3, keys: 1 }), shape, (bound) => stream.int(0, bound - 1))
    .map((event) => {
      const { process, kind: type } = event;
      if (event.kind === 'invoke') {
        const { kind: f, key } = event.input;
        asked.set(process, { f, key, value: event.input.kind === 'get' ? null : event.input.value });
      }
      const operation = asked.get(process);
      const read = event.kind === 'ok' && operation?.f === 'get' ? { value: event.output } : {};
      return `${JSON.stringify({ process, type, ...operation, ...read })}\n`;
    })
    .join('');
}

describe.each(['SIGINT', 'SIGTERM'] as const)('the signal %s ends', { timeout: TIMEOUT_MS }, (signal) => {
  it.each([
    ['check-history', ['--model', 'kv']],
    ['check-config', []],
    ['replay', []],
  ])('%s while it waits for standard input, with exit code 130', async (command, options) => {
    expect(await ended('sim', [command, '/dev/stdin', ...options], signal)).toEqual({
      code: 130,
      said: 'interrupted before the end of /dev/stdin was read\n',
    });
  });

  it('check-history while it works, with exit code 130', async () => {
    writeFileSync(join(directory, 'hard.jsonl'), hardHistory());
    const argv = ['check-history', 'hard.jsonl', '--model', 'kv', '--steps', '1000000000000'];
    expect(await ended('sim', argv, signal)).toEqual({
      code: 130,
      said: 'interrupted: it is unknown whether hard.jsonl is linearizable\n',
    });
  });

  it('compare, with exit code 130', async () => {
    expect(await ended('compare', ['--seeds', '1..100000'], signal)).toEqual({
      code: 130,
      said: 'interrupted before all runs were compared\n',
    });
  });

  it('mutants with all its campaigns, with exit code 130', async () => {
    const { code, said } = await ended('sim', ['mutants', '--jobs', '2'], signal);
    expect(code).toBe(130);
    expect(said).toContain('INTERRUPTED');
  });
});
