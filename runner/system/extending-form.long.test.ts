import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

const EXAMPLE = fileURLToPath(new URL('../../examples/leader-online.ts', import.meta.url));
const PROPERTY = 'no-controller-lists-its-leader-as-offline';

/** The module's path is quoted, and is longer than the name that replaces it. */
const JOINS = `name: joins
summary: a controller joins, and crashes later
system: './leader-online.ts' # the example
cluster: { nodes: 1, spares: 1 }
recovery: 0s
duration: 30s
faults:
  - { at: 15s, start: ctrl2 }
  - { at: 25s, crash: ctrl2 }
properties: [${PROPERTY}]
`;

let sandbox: Sandbox;

const at = (path: string): string => join(sandbox.directory, path);
const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.tickMs = 0;
  cpSync(EXAMPLE, at('leader-online.ts'));
});
afterEach(() => {
  sandbox.remove();
});

it('a module that extends the built-in cluster runs the default scenario under its own name, and shows its property', async () => {
  expect(await run('--system', './leader-online.ts', '--seeds', '1..1', '--jobs', '1', '--no-shrink')).toBe(
    1,
  );
  expect(sandbox.stdout).toMatch(/^VIOLATED {2}leader-online: /);
  expect(sandbox.stdout).toContain(`✗ ${PROPERTY}`);
  expect(sandbox.stdout).toContain('✓ single leader');
});

it('a module that extends the built-in cluster shrinks a failure to a scenario and a trace that name it, and that fail until it changes', async () => {
  writeFileSync(at('joins.yaml'), JOINS);
  expect(await run('--scenario', './joins.yaml', '--seeds', '1..20', '--until-failure', '--jobs', '1')).toBe(
    1,
  );
  const [folder] = /reports\/out\/joins-\d+/.exec(sandbox.stdout) ?? [];
  const [scenario, trace] = [`${folder}/scenario.yaml`, `${folder}/shrunk/trace.jsonl`];
  expect(parse(readFileSync(at(scenario), 'utf8'))).toMatchObject({
    system: '../../../leader-online.ts',
    cluster: { nodes: 1, spares: 1 },
    faults: [{ start: 'ctrl2' }],
    properties: [PROPERTY],
  });
  expect(await run('--scenario', scenario)).toBe(1);
  expect(await run('replay', trace)).toBe(1);
  expect(sandbox.stdout).toContain('lists its leader as offline');
  writeFileSync(at('leader-online.ts'), readFileSync(EXAMPLE, 'utf8').replace('=== false', '=== null'));
  expect(await run('--scenario', scenario)).toBe(0);
});

it('a module that extends the built-in cluster reports a mistake in a scenario at its line', async () => {
  writeFileSync(at('joins.yaml'), JOINS.replace('as-offline', 'as-ofline'));
  expect(await run('--scenario', './joins.yaml')).toBe(2);
  expect(sandbox.stderr).toMatch(new RegExp(`joins\\.yaml:10:14: [^]*${PROPERTY}`));
});
