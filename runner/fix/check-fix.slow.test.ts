import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { RACE_SCENARIO, raceSystem } from '../shrink/testing/race.ts';

const ORIGINAL = raceSystem(1000, 1400);
const FIXED = raceSystem(1, 0);
const TRACE = 'reports/out/race-shrunk-3/shrunk/trace.jsonl';
const UNSHRUNK = 'reports/out/race-shrunk-3/trace.jsonl';

const sandbox = new Sandbox();

function run(system: string, ...argv: string[]): Promise<number> {
  writeFileSync(join(sandbox.directory, 'race.ts'), system);
  return sandbox.run(createBackend(sandbox.host()), ...argv);
}

async function replayed(system: string, ...argv: string[]) {
  const code = await run(system, 'replay', ...argv, '--json');
  const notes = sandbox.stderr.replaceAll('\n', ' ');
  return { code, notes, ...runDocumentSchema.parse(JSON.parse(sandbox.stdout)) };
}

beforeAll(async () => {
  const third = '  - { at: 3s, node: server, body: go }\nproperties:';
  const scenario = RACE_SCENARIO.replace('2.000001s', '4s').replace('properties:', third);
  writeFileSync(join(sandbox.directory, 'stored.yaml'), scenario);
  await run(ORIGINAL, '--scenario', './stored.yaml', '--shrink-for', '1m');
});
afterAll(() => sandbox.remove());

describe('the replay of a shrunk failure', () => {
  it('makes no further runs with unchanged code', async () => {
    const { code, recheck, files } = await replayed(ORIGINAL, TRACE);
    expect({ code, recheck, files }).toEqual({ code: 1, recheck: undefined, files: { trace: TRACE } });
  });

  it('says that the run still fails, if it diverges and fails', async () => {
    const { code, notes } = await replayed(
      ORIGINAL.replace('times, input, now) => (', 'times, input, now, out) => (out.note(1), '),
      TRACE,
    );
    expect(code).toBe(1);
    expect(notes).toContain('The run still fails');
  });

  it('finds a bug that has only moved, and writes a trace that reproduces it', async () => {
    const moved = raceSystem(700, 1000);
    const before = readFileSync(join(sandbox.directory, TRACE), 'utf8');

    const found = await replayed(moved, TRACE);
    const again = await replayed(moved, found.files.trace ?? '');

    expect(found).toMatchObject({ code: 1, recheck: { property: 'no-race', reproduced: true } });
    expect(again).toMatchObject({ code: 1, hash: found.hash });
    expect(again.notes).toContain('Reproduced');
    expect(readFileSync(join(sandbox.directory, TRACE), 'utf8')).toBe(before);
  });

  it('fails if the fix makes a nearby run crash', async () => {
    const crashing = raceSystem(700, 1000)
      .replace('return !(second - first >= 700 && second - first <= 1000)', 'return true')
      .replace(
        'times, input, now) => (',
        'times, input, now) => (now / 1000 - times[0] < 1000 && times.missing(), ',
      );
    expect(await replayed(crashing, TRACE)).toMatchObject({
      code: 1,
      violation: { property: 'no-crash' },
      recheck: { reproduced: false, otherProperty: 'no-crash' },
    });
  });

  it('passes after a fix, and says how often the nearby runs failed before', async () => {
    const { code, recheck, notes } = await replayed(FIXED, TRACE);
    expect({ code, recheck }).toMatchObject({
      code: 0,
      recheck: { runs: 60, reproduced: false, before: { runs: 20 } },
    });
    expect(notes).toContain(`Before, ${recheck?.before?.failures} of 20 nearby runs failed.`);
    expect(notes).toMatch(
      /not reproduced in \d+ more runs: 60 nearby runs .*the run that it was shrunk from/,
    );
    expect(notes).toContain('--seeds 101..400 --scenario ./stored.yaml');
    expect(notes).not.toContain('warning');
  });

  it('fails if the fix holds only for the requests that shrinking has kept', async () => {
    const halfFixed = FIXED.replace('second] =', 'second, third] =').replace(
      'return !(',
      'return !third && !(',
    );
    cpSync(join(sandbox.directory, TRACE), join(sandbox.directory, 'moved.jsonl'));
    const { code, notes } = await replayed(halfFixed, 'moved.jsonl');
    expect(code).toBe(1);
    expect(notes).toContain('the run that it was shrunk from violates no-race');
  });

  it('is incomplete if it has no origin, and the original trace beside it is damaged', async () => {
    cpSync(join(sandbox.directory, UNSHRUNK), join(sandbox.directory, 'damaged/shrunk/trace.jsonl'));
    writeFileSync(join(sandbox.directory, 'damaged/trace.jsonl'), '{');
    expect(await replayed(FIXED, 'damaged/shrunk/trace.jsonl')).toMatchObject({
      code: 0,
      undecided: [expect.stringContaining('the run that it was shrunk from cannot be made')],
    });
  });

  it('is incomplete if its property was renamed', async () => {
    const renamed = FIXED.replace('no race', 'no more races');
    expect(await replayed(renamed, TRACE, '--require-complete')).toMatchObject({
      code: 4,
      verdict: 'incomplete',
    });
  });

  it('is incomplete if the nearby runs are too few to confirm a fix', async () => {
    const { code, recheck, complete } = await replayed(FIXED, TRACE, '--nearby', '2');
    expect({ code, runs: recheck?.runs }).toEqual({ code: 0, runs: 2 });
    expect(complete).toBe(false);
  });
});

it('the replay of a run that was not shrunk says that its rate of failures is unknown', async () => {
  const { code, notes } = await replayed(FIXED, UNSHRUNK, '--nearby', '3');
  expect(code).toBe(0);
  expect(notes).toContain('not reproduced in 3 nearby runs');
  expect(notes).toContain('It is not known');
});
