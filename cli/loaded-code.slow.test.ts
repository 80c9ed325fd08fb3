import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { LAUNCHER } from './process-host.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

/** A module that prints the path of every script that the process compiles. */
const PRINT_SCRIPTS = `
import vm from 'node:vm';
import { syncBuiltinESMExports } from 'node:module';
vm.Script = class extends vm.Script {
  constructor(code, options) {
    super(code, options);
    if (options?.filename) process.stderr.write('script ' + options.filename + '\\n');
  }
};
syncBuiltinESMExports();`;

/** The parts that only some commands need. The bundle of a checkout contains their packages too. */
const PARTS = {
  cluster: /^(?:core|scenarios)\//,
  check: /^extensions\/check\//,
  live: /^extensions\/live\/|node_modules\/prom-client\//,
  programs: /^extensions\/programs\//,
  servers: /^extensions\/programs\/databases\/|node_modules\/shell-quote\//,
  histories: /^cli\/commands\/history\/|node_modules\/edn-data\//,
};

/** Runs the command, and returns the names of the parts of which it has loaded any source file. */
function partsLoadedBy(argv: readonly string[]): string[] {
  const preload = `data:text/javascript,${encodeURIComponent(PRINT_SCRIPTS)}`;
  const { status, stderr } = spawnSync(process.execPath, ['--import', preload, LAUNCHER, 'sim', ...argv], {
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
  const loaded = [...stderr.matchAll(/(?<=^script ).*/gm)].flatMap(([script]) => {
    const { sources } = JSON.parse(readFileSync(`${script}.map`, 'utf8')) as { sources: string[] };
    return sources.map((source) => relative(ROOT, resolve(dirname(script), source)));
  });
  return Object.entries(PARTS).flatMap(([name, pattern]) =>
    loaded.some((path) => pattern.test(path)) ? [name] : [],
  );
}

describe('a command loads what it uses', () => {
  it.each([
    ['--version', []],
    ['--seed 42 --duration 1s', ['cluster']],
    ['list scenarios', ['cluster']],
    ['--help', Object.keys(PARTS)],
  ])('%s loads %j', (line, parts) => {
    expect(partsLoadedBy(line.split(' '))).toEqual(parts);
  });

  it('check-history loads no system', () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-history-'));
    const file = join(folder.path, 'history');
    writeFileSync(file, '0 :invoke :read nil\n0 :ok :read nil');
    expect(partsLoadedBy(['check-history', file, '--model', 'register'])).toEqual(['histories']);
  });
});
