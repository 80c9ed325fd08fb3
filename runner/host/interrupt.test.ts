import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { errorDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { FakeBackend, resultOf } from '../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

let sandbox: Sandbox;
let bench: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  bench = new FakeBackend();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(bench, ...argv);
const pressAtYield = (wanted: number): void => {
  let yields = 0;
  sandbox.onYield = () => {
    if ((yields += 1) === wanted) sandbox.pressCtrlC();
  };
};

const SAID = 'interrupted after 1 min 30 s of virtual time and 12,345 events: there is no verdict';

describe('Ctrl-C', () => {
  it.each([[['--seed', '1']], [['--seed', '1', '--trace']], [['replay', 'a/trace.jsonl']]])(
    'during %j prints one line that says how far the run got, and exits with code 130',
    async (argv) => {
      pressAtYield(2);
      expect(await run(...argv)).toBe(130);
      expect(sandbox.stderr).toBe(`${SAID}\n`);
      expect(sandbox.stdout).toBe('');
      expect(readdirSync(sandbox.directory)).toEqual(argv.includes('--trace') ? ['reports'] : []);
      expect(sandbox.pressCtrlC()).toBe(false);
    },
  );

  it.each([[['--seed', '1', '--json']], [['replay', 'a/trace.jsonl', '--json']]])(
    'during %j prints a JSON error document',
    async (argv) => {
      pressAtYield(2);
      expect(await run(...argv)).toBe(130);
      const { error } = errorDocumentSchema.parse(JSON.parse(sandbox.stdout));
      expect(error).toEqual({ kind: 'interrupted', message: SAID });
    },
  );

  it('while a failed run is repeated for its report does not hide the violation', async () => {
    bench.outcome = (seed) => resultOf(seed, true);
    pressAtYield(3);
    expect(await run('--seed', '17')).toBe(130);
    expect(sandbox.stderr).toBe(
      [
        'interrupted before the report of seed 17 of chaos was written, which violated one-leader-per-term: Term 7 has two leaders: ctrl1 and ctrl3.',
        'Run it again with: npm run sim -- --seed 17',
        '',
      ].join('\n'),
    );
  });
});
