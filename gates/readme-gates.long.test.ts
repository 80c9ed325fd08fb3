import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { block, timeless, transcript } from '../dev/documents/testing/readme.ts';
import { Project } from './testing/project.ts';

describe("the README's gate of one's own", () => {
  let project: Project;
  beforeAll(() => {
    project = new Project({ 'ring.ts': block('ring.ts'), 'ring.test.ts': block('ring.test.ts') });
  });
  afterAll(() => {
    project.remove();
  });

  /** What vitest says of the test that failed, up to the place in the file. */
  function failure(stdout: string): string[] {
    const told = /^ FAIL [^]*?(?=^ ❯ )/m.exec(stdout)?.[0] ?? stdout;
    // This checkout has two projects of tests, and vitest names the one.
    return timeless(told.replace('|quick| ', ''));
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
    // The same, but for what was drawn and how to draw it again.
    const shown = transcript('ring.test.ts');
    const until = shown.findIndex((line) => line.startsWith('  report '));
    expect(until).toBeGreaterThan(8);
    expect(rest.slice(2, until)).toEqual(shown.slice(2, until));
    expect(shown).toContain(rest.at(-1));
  });

  it('comes to the same where it imports the sources, as programs for a checkout do', () => {
    for (const file of ['ring.ts', 'ring.test.ts']) {
      const text = block(file).replace("'lockstep/vitest'", "'./gates/index.ts'");
      project.write(file, text.replaceAll("'lockstep'", "'./sim/index.ts'"));
    }
    expect(failure(project.typed('npx vitest run ring.test.ts').stdout)).toEqual(transcript('ring.test.ts'));
  });
});
