import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { campaignDocumentSchema, runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

/** A desk, and two clients that send it requests and wait indefinitely for a response. */
const DESK = `import { always, defineSystem } from 'lockstep';
const desk = { timers: [], start: () => null, step: (state, input, _now, out) => {
  if (input.kind === 'request') out.respond(input.id, input.body);
  return state;
} };
const visitor = { group: 'client', process: { timers: [], start: () => null, step: (state, input, _now, out) => {
  if (input.kind === 'request') out.send(0, input.id);
  if (input.kind === 'receive') out.respond(input.message, 'fine');
  return state;
} } };
export default defineSystem({
  nodes: { desk, ann: visitor, bob: visitor },
  requests: { ann: ['ask'], bob: ['ask'] },
  properties: [always('all is well', () => true)],
  objectives: { served: '50 %', outage: '20s' },
});
`;

const TIMES = 'summary: who answers is away for a while\nduration: 30s\nrecovery: 15s\n';

const asking = (node: string, key: string, body: string): string =>
  Array.from({ length: 25 }, (_, second) => `  - { at: ${second + 3}s, ${key}: ${node}, ${body} }\n`).join(
    '',
  );

const FILES = {
  system: `name: desk\nsystem: ./desk.js\n${TIMES}requests:\n${asking('ann', 'node', 'body: ask')}`,
  cluster: `name: cluster\ncluster: { nodes: 1 }\nworkload: { clients: 1, rate: 0/s, patience: 2s }\n${TIMES}requests:\n${asking('client1', 'client', 'get: { key: 1 }')}`,
};

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  writeFileSync(join(sandbox.directory, 'desk.js'), DESK);
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => {
  sandbox.stdout = '';
  sandbox.stderr = '';
  return sandbox.run(createBackend(sandbox.host()), ...argv);
};

/** Runs a scenario with these additional lines. */
const scenario = (of: keyof typeof FILES, lines: string, ...argv: string[]): Promise<number> => {
  writeFileSync(join(sandbox.directory, 'it.yaml'), `${FILES[of]}${lines}\n`);
  return run('--scenario', './it.yaml', '--seed', '1', ...argv);
};

/** A request to a crashed desk is lost, while a request to a paused one waits. */
const DOWN = { system: 'crash: desk, for: 8s', cluster: 'crash: ctrl1, for: 8s' };
const PAUSED = { system: 'pause: { node: desk, for: 8s }', cluster: DOWN.cluster };

describe.each(['system', 'cluster'] as const)('the scenario of a %s', (of) => {
  it.each([
    ['served', '95 %', '40 %', DOWN],
    ['outage', '5s', '19s', PAUSED],
    ['p99', '1.5s', '15s', PAUSED],
  ])('enforces its objective for %s', async (key, missed, kept, faults) => {
    const promising = (what: string): string =>
      `faults: [{ at: 12s, ${faults[of]} }]\nobjectives: { ${key}: ${what} }`;
    expect(await scenario(of, promising(kept), '--json')).toBe(0);
    const passed = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(passed.properties.find(({ id }) => id === `objective-${key}`)?.status).toBe('held');

    expect(await scenario(of, `${promising(missed)}\nproperties: [no-crash]`, '--json')).toBe(1);
    const { violation, shrunk, files } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(violation?.property).toBe(`objective-${key}`);
    expect(shrunk?.ending).toBe('nothing-left');
    expect(await run('replay', files.trace ?? '')).toBe(1);
    expect(sandbox.stdout).toMatch(/^Reproduced: every event/);

    // The unserved client sent its request after one that was served.
    const text = readFileSync(join(sandbox.directory, shrunk?.scenario ?? ''), 'utf8');
    const smallest = parse(text) as Record<string, readonly unknown[]>;
    expect(smallest).toMatchObject({
      objectives: { [key]: missed.replace(' ', '') },
      properties: [`objective-${key}`],
    });
    expect(smallest['faults']).toHaveLength(1);
    expect(smallest['requests']?.length).toBeGreaterThanOrEqual(2);
    expect(smallest['requests']?.length).toBeLessThan(6);
    expect(await run('--scenario', shrunk?.scenario ?? '', '--no-shrink')).toBe(1);
  });

  it('reports an invalid objective', async () => {
    expect(await scenario(of, 'objectives: { served: 99, outage: 10, p98: 1s }')).toBe(2);
    expect(sandbox.stderr).toContain(
      'objectives.served: found 99, expected a share such as 99%, 99.5 % or 0.995; did you mean 99%?',
    );
    expect(sandbox.stderr).toMatch(/objectives\.outage: found 10, expected a duration .* did you mean 10s\?/);
    expect(sandbox.stderr).toMatch(/objectives: found the unknown key p98, .* did you mean p9/);
    expect(await scenario(of, 'properties: [objective-p50]')).toBe(2);
    expect(sandbox.stderr).toContain('objective-p50');
  });
});

describe('the objectives of a system', () => {
  it('apply to generated runs, and to scenarios that do not override them', async () => {
    expect(await run('list', 'properties', '--system', './desk.js', '--quiet')).toBe(0);
    expect(sandbox.stdout).toMatch(/all-is-well\n[^]*objective-served\nobjective-outage\n$/);
    const down = `faults: [{ at: 12s, ${DOWN.system} }]\n`;
    expect(await scenario('system', `${down}objectives: { outage: 5s }`, '--no-shrink')).toBe(1);
    expect(sandbox.stdout).toContain('some client is served within 5 s');
    expect(await scenario('system', `${down}objectives: { served: 40% }`, '--no-shrink')).toBe(0);
    expect(await scenario('system', `${down}objectives: { served: 80% }`, '--no-shrink')).toBe(1);
    expect(await scenario('system', 'properties: [all-is-well]', '--json')).toBe(0);
    expect(sandbox.stdout).not.toContain('objective-');
  });

  it('count as not exercised if no client ever sends a request', async () => {
    const never = DESK.replace(
      'ann: visitor, bob: visitor',
      'ann: { ...visitor, autostart: false }, bob: { ...visitor, autostart: false }',
    );
    writeFileSync(join(sandbox.directory, 'desk.js'), never);
    expect(await run('--system', './desk.js', '--seeds', '1..3', '--jobs', '1', '--json')).toBe(4);
    const { properties } = campaignDocumentSchema.parse(JSON.parse(sandbox.stdout));
    const found = properties.filter(({ id }) => id.startsWith('objective-')).map(({ status }) => status);
    expect(found).toEqual(['not-exercised', 'not-exercised']);
  });
});
