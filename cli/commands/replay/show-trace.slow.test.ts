import {
  copyFileSync,
  cpSync,
  existsSync,
  linkSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { errorDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const EXAMPLE = fileURLToPath(new URL('../../../examples/lock.ts', import.meta.url));
const TRACE = 'reports/out/lock-1/trace.jsonl';

let sandbox: Sandbox;

beforeEach(async () => {
  sandbox = new Sandbox();
  cpSync(EXAMPLE, join(sandbox.directory, 'lock.ts'));
  expect(await run('--system', './lock.ts', '--seed', '1', '--trace')).toBe(0);
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const at = (path: string): string => join(sandbox.directory, path);
/** The first line of each event, whose description may wrap. */
const lines = (): readonly string[] => sandbox.stdout.split('\n').filter((line) => /^ *\d+:\d/.test(line));

/** The times of the lines printed, in seconds. */
const times = (): readonly number[] =>
  lines().map((line) => {
    const [, minutes, seconds] = /^ *(\d+):([\d.]+) /.exec(line) ?? [];
    return Number(minutes) * 60 + Number(seconds);
  });

describe('a trace as text', () => {
  it('is the whole run, or the part between two times', async () => {
    expect(await run('show', TRACE, '--text')).toBe(0);
    const whole = times();
    const events = readFileSync(at(TRACE), 'utf8').trimEnd().split('\n').length - 2;
    expect(whole).toHaveLength(events);
    expect(await run('show', TRACE, '--text', '--from', '0:02', '--to', '0:04.5')).toBe(0);
    expect(times().length).toBeGreaterThan(3);
    expect(Math.min(...times())).toBeGreaterThanOrEqual(2);
    expect(Math.max(...times())).toBeLessThanOrEqual(4.5);
    expect(times()).toEqual(whole.filter((time) => time >= 2 && time <= 4.5));
  });

  it('comes with a warning only if an event was deleted', async () => {
    await run('show', TRACE, '--text');
    expect(sandbox.stderr).toBe('');
    writeFileSync(at(TRACE), readFileSync(at(TRACE), 'utf8').split('\n').toSpliced(5, 1).join('\n'));
    await run('show', TRACE, '--text');
    expect(sandbox.stderr).toContain(`${TRACE} was edited`);
  });

  it.each([
    ['e', { e: 'delivre' }],
    ['node', { node: undefined }],
    ['fault', { e: 'fault' }],
    ['effects', { effects: [null] }],
  ])('is refused with the line of an event whose field %s is malformed', async (field, change) => {
    const all = readFileSync(at(TRACE), 'utf8').split('\n');
    const edited = JSON.stringify({ ...(JSON.parse(all[2] ?? '') as object), ...change });
    writeFileSync(at(TRACE), all.with(2, edited).join('\n'));
    for (const options of [['--text'], []]) {
      expect(await run('show', TRACE, ...options)).toBe(2);
      expect(sandbox.stderr).toMatch(new RegExp(`trace.jsonl:3:.*expected "${field}" to be`));
    }
    expect(await run('replay', TRACE)).toBe(3);
  });

  it('has no goroutines without a Go program, and says so', async () => {
    expect(await run('show', TRACE, '--goroutines', '0:02')).toBe(2);
    expect(sandbox.stderr).toContain('--goroutines needs a Go program, and none runs at 0:02');
  });

  it('has only the events of the named nodes', async () => {
    expect(await run('show', TRACE, '--text', '--node', 'client1', '--to', '0:05')).toBe(0);
    expect(lines().length).toBeGreaterThan(3);
    for (const line of lines()) expect(line).toMatch(/ (?:client1|keeper) /);
    expect(sandbox.stdout).not.toMatch(/client[23]/);
    expect(await run('show', TRACE, '--text', '--from', '50:00')).toBe(0);
    expect(sandbox.stdout).toBe('No event in this part of the run.\n');
  });

  it('is a document with --json', async () => {
    expect(await run('show', TRACE, '--text', '--to', '0:00', '--json')).toBe(0);
    const document = JSON.parse(sandbox.stdout) as { readonly lines: readonly string[] };
    expect(document.lines).toHaveLength(4);
    expect(document.lines[0]).toContain('starts');
  });
});

describe('the HTML report of a trace', () => {
  it('has the states, or else says that the code has changed', async () => {
    expect(await run('show', TRACE, '--json')).toBe(0);
    const page = 'reports/out/lock-1/trace.html';
    expect(JSON.parse(sandbox.stdout)).toEqual({ schema: 1, page, states: true });
    const whole = readFileSync(at(page)).length;
    const module = readFileSync(at('lock.ts'), 'utf8');
    writeFileSync(at('lock.ts'), module.replace('saves: false', 'saves: true'));
    expect(await run('show', TRACE)).toBe(0);
    expect(sandbox.stdout).toMatch(
      /^The code has changed since .* no states\.\n\n {2}html {7}\S+\n {2}replay /,
    );
    expect(readFileSync(at(page)).length).toBeLessThan(whole);
  });

  it('is never written over the trace, even through a link', async () => {
    const before = readFileSync(at(TRACE), 'utf8');
    symlinkSync('trace.jsonl', at('reports/out/lock-1/trace.html'));
    linkSync(at(TRACE), at('reports/out/lock-1/trace.mmd'));
    expect(await run('show', TRACE)).toBe(0);
    expect(sandbox.stdout).toContain('lock-1/trace-2.html\n');
    expect(await run('show', TRACE, '--export', 'mermaid')).toBe(0);
    expect(sandbox.stdout).toContain('lock-1/trace-2.mmd\n');
    expect(readFileSync(at(TRACE), 'utf8')).toBe(before);
    expect(readFileSync(at('reports/out/lock-1/trace.mmd'), 'utf8')).toBe(before);
  });
});

describe('a trace for another tool', () => {
  it.each([
    ['perfetto', 'perfetto.json', /^\{"displayTimeUnit"/],
    ['shiviz', 'shiviz.log', /^.*\nkeeper \{"keeper":1\}\n/],
    ['mermaid', 'mmd', /^sequenceDiagram\n {2}participant n0 as keeper\n/],
  ])('is written beside it, or printed: %s', async (format, ending, opening) => {
    expect(await run('show', TRACE, '--export', format)).toBe(0);
    const path = `reports/out/lock-1/trace.${ending}`;
    expect(sandbox.stdout).toBe(`  export     ${path}\n`);
    const written = readFileSync(at(path), 'utf8');
    expect(written).toMatch(opening);
    expect(await run('show', TRACE, '--export', format, '--text')).toBe(0);
    expect(sandbox.stdout).toBe(written);
  });
});

describe('show refuses', () => {
  it('a file that is not a valid trace', async () => {
    const text = readFileSync(at(TRACE), 'utf8');
    writeFileSync(at('cut.jsonl'), text.slice(0, text.length / 2));
    writeFileSync(at('edited.jsonl'), text.replace('"seed":1', '"seed":2'));
    writeFileSync(at('empty.jsonl'), '');
    for (const [file, code] of [
      ['cut.jsonl', 2],
      ['edited.jsonl', 3],
      ['empty.jsonl', 2],
      ['missing.jsonl', 2],
      ['lock.ts', 2],
    ] as const) {
      expect(await run('show', file, '--json'), file).toBe(code);
      expect(errorDocumentSchema.parse(JSON.parse(sandbox.stdout)).error.file).toBe(file);
      expect(existsSync(at(`${file.replace('.jsonl', '')}.html`))).toBe(false);
    }
  });

  it('conflicting options', async () => {
    copyFileSync(at(TRACE), at('x.jsonl'));
    for (const [argv, message] of [
      [['--from', '0:01'], '--from requires --text'],
      [['--text', '--from', '0:02', '--to', '0:01'], '--from 0:02 is after --to 0:01'],
      [['--text', '--from', 'noon'], '--from takes a virtual time'],
      [['--export', 'pdf'], "--export takes shiviz, perfetto, mermaid, not 'pdf'"],
      [['--export', 'mermiad'], 'did you mean mermaid?'],
      [['--export', 'shiviz', '--text', '--node', 'keeper'], '--node cannot be used with --export'],
    ] as const) {
      expect(await run('show', 'x.jsonl', ...argv)).toBe(2);
      expect(sandbox.stderr).toContain(message);
    }
  });
});
