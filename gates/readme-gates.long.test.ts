import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { block, timeless, transcript } from '../dev/documents/testing/readme.ts';
import { Project } from './testing/project.ts';

describe("the README's example of a fast-check gate", () => {
  let project: Project;
  beforeAll(() => {
    project = new Project({ 'ring.ts': block('ring.ts'), 'ring.test.ts': block('ring.test.ts') });
  });
  afterAll(() => {
    project.remove();
  });

  /** Returns vitest's message for the failed test, up to the source location. */
  function failure(stdout: string): string[] {
    const told = /^ FAIL [^]*?(?=^ ❯ )/m.exec(stdout)?.[0] ?? stdout;
    return timeless(told);
  }

  it('fails, shrinks, and shows what the README shows; the command that it prints makes the same run again', () => {
    const first = project.typed('npx vitest run ring.test.ts');
    expect(failure(first.stdout)).toEqual(transcript('ring.test.ts'));
    expect(first.status).toBe(1);
    const [, replay = ''] = /^ {2}replay it +(.*)$/m.exec(first.stdout) ?? [];
    const [, trace = ''] = /^LOCKSTEP_REPLAY=(\S+)/.exec(replay) ?? [];
    expect(existsSync(join(project.directory, trace))).toBe(true);
    const again = project.typed(replay);
    expect(again.status).toBe(1);
    const [title, verdict, ...rest] = failure(again.stdout);
    expect(title).toBe(transcript('ring.test.ts')[0]);
    expect(verdict).toBe('Counterexample: Reproduced: every event matches the trace.');
    // The same report, except for the generated input and the command that generates it again.
    const shown = transcript('ring.test.ts');
    const until = shown.findIndex((line) => line.startsWith('  report '));
    expect(until).toBeGreaterThan(8);
    expect(rest.slice(2, until)).toEqual(shown.slice(2, until));
    expect(shown).toContain(rest.at(-1));
  });

  it('gives the same result when it imports the sources, as programs written for a checkout do', () => {
    for (const file of ['ring.ts', 'ring.test.ts']) {
      const text = block(file).replace("'lockstep/vitest'", "'./gates/index.ts'");
      project.write(file, text.replaceAll("'lockstep'", "'./sim/index.ts'"));
    }
    expect(failure(project.typed('npx vitest run ring.test.ts').stdout)).toEqual(transcript('ring.test.ts'));
  });
});
