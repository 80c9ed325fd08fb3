import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { always, defineSystem, signatureOf } from '../../../../sim/index.ts';
import { program } from '../program.ts';
import { runProgram } from '../../testing/run-program.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-messages-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

it("groups a program's own error messages as one failure, whatever names they contain", async () => {
  const file = join(folder, 'seats.mjs');
  const text = `
    const { GUESTS = '', LATE } = process.env;
    const [one, other] = GUESTS.split(',');
    export const problem = LATE ? one + ' is late' : \`\${one} and \${other} both hold a seat\`;`;
  writeFileSync(file, text);
  const kindWith = async (env: Readonly<Record<string, string>>): Promise<string | null> => {
    const state = ({ problem }: { problem?: string }): object => ({ problem });
    const system = defineSystem({
      nodes: { seats: program(file, { env, state }) },
      properties: [
        always<{ problem?: string }>('there is no problem', (world) => {
          const seen = world.state('seats')?.problem;
          return seen === undefined || { seen };
        }),
      ],
    });
    const { violation } = (await runProgram(system, 1)).result;
    return violation && signatureOf(violation);
  };
  const kind = await kindWith({ GUESTS: 'ann,bob' });
  expect(kind).toContain('both hold a seat');
  expect(await kindWith({ GUESTS: 'Eve Moor,joe' })).toBe(kind);
  expect(await kindWith({ GUESTS: 'ann', LATE: 'yes' })).not.toBe(kind);
});
