import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { block, example, timeless } from '../dev/documents/testing/readme.ts';
import { Project } from './testing/project.ts';

const FILES = { 'run-spec.ts': example('run-spec.ts'), 'ring.test.ts': block('ring.test.ts') };
const EXPECTED = timeless(readFileSync(new URL('golden/ring-failure.txt', import.meta.url), 'utf8'));

describe("the manual's example of a fast-check gate", () => {
  let project: Project;
  beforeAll(() => {
    project = new Project(FILES);
  });
  afterAll(() => {
    project.remove();
  });

  /** Returns vitest's message for the failed test, up to the source location. */
  function failure(stdout: string): string[] {
    const told = /^ FAIL [^]*?(?=^ ❯ )/m.exec(stdout)?.[0] ?? stdout;
    return timeless(told);
  }

  it('fails and shrinks to one crash; the command that it prints makes the same run again', () => {
    const first = project.typed('npx vitest run ring.test.ts');
    expect(failure(first.stdout)).toEqual(EXPECTED);
    expect(first.status).toBe(1);
    const [, replay = ''] = /^ {2}replay it +(.*)$/m.exec(first.stdout) ?? [];
    const [, trace = ''] = /^LOCKSTEP_REPLAY=(\S+)/.exec(replay) ?? [];
    expect(existsSync(join(project.directory, trace))).toBe(true);
    const again = project.typed(replay);
    expect(again.status).toBe(1);
    const [title, verdict, ...rest] = failure(again.stdout);
    expect(title).toBe(EXPECTED[0]);
    expect(verdict).toBe('Counterexample: Reproduced: every event matches the trace.');
    // The same report, except for the generated input and the command that generates it again.
    const until = EXPECTED.findIndex((line) => line.startsWith('  report '));
    expect(until).toBeGreaterThan(8);
    expect(rest.slice(2, until)).toEqual(EXPECTED.slice(2, until));
    expect(EXPECTED).toContain(rest.at(-1));
  });

  it('gives the same result when it imports the sources, as programs written for a checkout do', () => {
    for (const [file, original] of Object.entries(FILES)) {
      const text = original.replace("'lockstep/vitest'", "'./gates/index.ts'");
      project.write(file, text.replaceAll("'lockstep'", "'./sim/index.ts'"));
    }
    expect(failure(project.typed('npx vitest run ring.test.ts').stdout)).toEqual(EXPECTED);
  });
});
