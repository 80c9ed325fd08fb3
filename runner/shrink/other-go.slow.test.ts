import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { RACE_SCENARIO, raceSystem } from './testing/race.ts';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

function write(file: string, text: string): void {
  writeFileSync(join(sandbox.directory, file), text);
}

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

describe('a failure that was stored with another version of Go', () => {
  /** Writes the system with one more node, which claims to be built by this version. */
  function writeSystem(go: string, fromMs: number, untilMs: number): void {
    const node = `built: { ...httpClient(), goVersion: () => '${go}' }`;
    const text = raceSystem(fromMs, untilMs).replace('{ server }', `{ server, ${node} }`);
    write('race.ts', text.replace('defineSystem }', 'defineSystem, httpClient }'));
  }

  /** Returns the arguments that run the shrunk scenario of a failure, and those that replay its trace. */
  async function storedCommands() {
    writeSystem('go1.26.8', 1000, 1000);
    write('stored.yaml', RACE_SCENARIO);
    await run('--scenario', './stored.yaml', '--json', '--shrink-for', '1m');
    const { files, shrunk } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    return { scenario: ['--scenario', shrunk?.scenario ?? ''], trace: ['replay', files.trace ?? ''] };
  }

  const go = { recorded: 'go1.26.8', current: 'go1.27.3' };

  describe.each(['scenario', 'trace'] as const)('as a %s', (kind) => {
    it.each([
      ['is found in a nearby run', [1020, 1400], { verdict: 'violated', recheck: { go, reproduced: true } }],
      ['passes only after nearby runs', [-2, -1], { verdict: 'passed', recheck: { go, runs: 60 } }],
    ])('%s', async (_title, [fromMs, untilMs], expected) => {
      const command = (await storedCommands())[kind];
      writeSystem(go.current, fromMs, untilMs);

      await run(...command, '--json');

      expect(JSON.parse(sandbox.stdout)).toMatchObject(expected);
      expect(sandbox.stderr).toContain('found with go1.26.8, and this is go1.27.3');
    });

    it('names no versions if it has its own', async () => {
      const command = (await storedCommands())[kind];
      writeSystem(go.recorded, -2, -1);

      expect(await run(...command, '--json')).toBe(0);
      expect(JSON.parse(sandbox.stdout)).not.toHaveProperty('recheck.go');
    });
  });
});
