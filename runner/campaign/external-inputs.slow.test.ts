import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { createBackend } from '../create-backend.ts';

const LOCK = readFileSync(fileURLToPath(new URL('../../examples/lock.ts', import.meta.url)), 'utf8');
const READS_IN_RUN = LOCK.replace(/\n {4}step\(([^)]*)\) \{/, "$&\n      void process.env['REPAIRED'];");

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  write('repaired.txt', 'yes');
  vi.stubEnv('REPAIRED', 'yes');
});
afterEach(() => {
  sandbox.remove();
  vi.unstubAllEnvs();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const write = (name: string, text: string): void => {
  writeFileSync(join(sandbox.directory, name), text);
};
/** The lock service, which has its bug unless the given expression is true. */
const lockUnless = (repaired: string, opening = ''): void => {
  write('lock.ts', `${opening}\n${LOCK.replace('saves: false', `saves: ${repaired}`)}`);
};
const part = (number: number, ...options: string[]): Promise<number> =>
  run(
    ...['--system', './lock.ts', '--seeds', '1..20', '--jobs', '1', '--no-shrink'],
    ...['--shard', `${number}/2`, '--out', 'parts', ...options],
  );

/** Installs a package whose function reads the variable. */
function installSettings(): void {
  const folder = join(sandbox.directory, 'node_modules/settings');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'index.js'), 'module.exports = () => process.env.REPAIRED;');
}

/** The command's real backend, with Ctrl-C pressed when the run of a given seed begins. */
function pressesCtrlC(atSeed: number): SimulationBackend {
  const backend = createBackend(sandbox.host());
  return {
    ...backend,
    async backendFor(path) {
      const own = await backend.backendFor(path, null);
      const open: SimulationBackend['open'] = (...choice) => {
        const opened = own.open(...choice);
        return {
          ...opened,
          prepare(seed, quick) {
            if (seed === atSeed) sandbox.pressCtrlC();
            return opened.prepare(seed, quick);
          },
        };
      };
      return { ...own, open };
    },
  };
}

describe('an environment variable or file that a system reads', () => {
  const readsFile = "import { readFileSync } from 'node:fs';";
  const besideModule = `${readsFile} const repaired = readFileSync(new URL('repaired.txt', import.meta.url), 'utf8');`;

  it.each([
    ['the variable REPAIRED', "process.env.REPAIRED === 'yes'", ''],
    ['the file repaired.txt', "repaired === 'yes'", besideModule],
  ])('must be the same in all shards, or merge names it: %s', async (name, repaired, opening) => {
    lockUnless(repaired, opening);
    expect(await part(1)).toBe(0);
    expect(await part(2)).toBe(0);
    expect(await run('merge', 'parts')).toBe(0);
    vi.stubEnv('REPAIRED', 'no');
    write('repaired.txt', 'no');
    expect(await part(1)).toBe(1);
    expect(await run('merge', 'parts')).toBe(2);
    expect(sandbox.stderr).toContain(`${name}, which the system reads, differed between them`);
  });

  it('is also tracked if it is read during a run', async () => {
    write('lock.ts', READS_IN_RUN);
    await part(1);
    vi.stubEnv('REPAIRED', 'no');
    await part(2);
    expect(await run('merge', 'parts')).toBe(2);
    expect(sandbox.stderr).toContain('the variable REPAIRED, which the system reads');
  });

  it('is not compared if a package reads it without effect', async () => {
    installSettings();
    lockUnless('true', "import settings from 'settings'; void settings;");
    await part(1);
    vi.stubEnv('REPAIRED', 'no');
    await part(2);
    expect(await run('merge', 'parts')).toBe(0);
  });

  it.each([
    ['while the system loads', LOCK.replace('saves: false', "saves: process.env.REPAIRED === 'yes'")],
    ['during a run', READS_IN_RUN.replace('saves: false', 'saves: true')],
  ])('must be the same before and after --resume, if it is read %s', async (_when, source) => {
    write('lock.ts', source);
    const campaign = ['--system', './lock.ts', '--seeds', '1..20', '--jobs', '1'];
    expect(await sandbox.run(pressesCtrlC(5), ...campaign)).toBe(130);
    vi.stubEnv('REPAIRED', 'no');
    expect(await run(...campaign, '--resume')).toBe(2);
    expect(sandbox.stderr).toContain('the variable REPAIRED, which ./lock.ts reads, has changed');
  });

  it('need not exist before --resume, if the runs write it before they read it', async () => {
    const writes = "process.env['OWN'] = 'a'; void process.env['OWN']; delete process.env['OWN'];";
    write(
      'lock.ts',
      READS_IN_RUN.replace('saves: false', 'saves: true').replace('void process', `${writes} $&`),
    );
    const campaign = ['--system', './lock.ts', '--seeds', '1..20', '--jobs', '1'];
    expect(await sandbox.run(pressesCtrlC(5), ...campaign)).toBe(130);

    vi.stubEnv('REPAIRED', 'no');
    const withOtherInput = await run(...campaign, '--resume');
    vi.stubEnv('REPAIRED', 'yes');
    const withSameInput = await run(...campaign, '--resume');

    expect({ withOtherInput, withSameInput }).toEqual({ withOtherInput: 2, withSameInput: 0 });
  });
});

describe("a value that a package reads for a system, and that changes the first seed's run", () => {
  beforeEach(() => {
    installSettings();
    lockUnless("settings() === 'yes'", "import settings from 'settings';");
  });

  it('makes merge refuse the shards', async () => {
    await part(1);
    vi.stubEnv('REPAIRED', 'no');
    await part(2);

    expect(await run('merge', 'parts')).toBe(2);
    expect(sandbox.stderr).toMatch(/seed 1 \w+ with the hash \w+ for one, but passed with the hash/);
  });

  it('makes --resume refuse the record', async () => {
    const campaign = ['--system', './lock.ts', '--seeds', '1..20', '--jobs', '1'];
    await sandbox.run(pressesCtrlC(5), ...campaign);
    vi.stubEnv('REPAIRED', 'no');

    expect(await run(...campaign, '--resume')).toBe(2);
    expect(sandbox.stderr).toContain('the runs have changed (seed 1 passed with the hash');
  });
});

describe('a value of a program that changes none of the compared runs', () => {
  const SHOP = `import { existsSync, readFileSync } from 'node:fs';
    import { createServer } from 'node:http';
    process.loadEnvFile('.env.local');
    const { LIMIT, LOCAL, URL, OPTION } = process.env;
    const limits = [readFileSync('limits.json'), existsSync('local.json') && readFileSync('local.json')];
    createServer((_request, response) => response.end('ok')).listen(8080);`;
  const SYSTEM = `import { defineSystem, httpClient, program } from 'lockstep';
    import settings from 'settings';
    const env = { URL: 'http://shop', OPTION: settings() };
    export default defineSystem({
      nodes: { shop: program('./shop.mjs', { envFile: 'variables', env }), ann: httpClient() },
      requests: { ann: [{ url: 'http://shop:8080/' }] },
      faults: 'none',
      duration: '2s',
    });`;

  /** Runs two shards with a change between them, and merges them. */
  async function mergeAfter(change: () => void): Promise<number> {
    installSettings();
    const files = { 'shop.mjs': SHOP, 'system.ts': SYSTEM, 'limits.json': '1', '.env.local': 'LOCAL=1' };
    for (const [name, text] of Object.entries({ ...files, variables: 'LIMIT=1\nURL=a\nUNUSED=a' }))
      write(name, text);
    const campaign = ['--system', './system.ts', '--seeds', '1..2', '--jobs', '1', '--out', 'parts'];
    await run(...campaign, '--shard', '1/2');
    change();
    await run(...campaign, '--shard', '2/2');
    return run('merge', 'parts');
  }

  it.each<[string, () => void]>([
    ['the variable LIMIT in the file /variables', () => write('variables', 'LIMIT=2')],
    ['the variable LIMIT in the file /variables', () => write('variables', '')],
    ['the variable LOCAL in the file /.env.local', () => write('.env.local', 'LOCAL=2')],
    ['the variable OPTION in the option env', () => void vi.stubEnv('REPAIRED', 'no')],
    ['the file /limits.json', () => write('limits.json', '2')],
    ['the file /local.json', () => write('local.json', '2')],
  ])('is refused if the program reads it: %s', async (name, change) => {
    expect(await mergeAfter(change)).toBe(2);
    expect(sandbox.stderr).toContain(`${name} of shop.mjs, which the system reads, differed`);
  });

  it('may differ if the program does not read it, or if the option env overrides it', async () => {
    const exitCode = await mergeAfter(() => {
      write('variables', '# Of another machine.\nUNUSED=b\nURL=b\nLIMIT=1');
      write('notes.txt', 'unread');
    });

    expect({ exitCode, errors: sandbox.stderr }).toEqual({ exitCode: 0, errors: '' });
  });
});
