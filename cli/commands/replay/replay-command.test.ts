import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { errorDocumentSchema, runDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { FakeBackend, resultOf } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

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
const document = (): unknown => JSON.parse(sandbox.stdout);

describe('replay (C5)', () => {
  it('reproduces a passing run: exit code 0', async () => {
    expect(await run('replay', 'a/trace.jsonl')).toBe(0);
    expect(sandbox.stdout).toMatch(/^Reproduced: every event matches the trace\.\n\nPASSED/);
  });

  it('says that the trace comes first, if --break has taken it as its event', async () => {
    expect(await run('replay', '--break', 'a/trace.jsonl')).toBe(2);
    expect(sandbox.stderr.replaceAll(/\s+/g, ' ')).toContain('The trace comes before --break');
  });

  it('reproduces a violation: exit code 1 and the report of the failure', async () => {
    bench.outcome = (seed) => resultOf(seed, true);
    expect(await run('replay', 'a/trace.jsonl')).toBe(1);
    expect(sandbox.stdout).toContain('VIOLATED  one-leader-per-term');
    expect(sandbox.stdout.split('npm run sim -- replay a/trace.jsonl')).toHaveLength(2);
    await run('replay', 'a/trace.jsonl', '--verbose');
    expect(sandbox.stdout).toContain('Node states at the failure');
    expect(await run('replay', 'a/trace.jsonl', '--json')).toBe(1);
    expect(runDocumentSchema.parse(document())).toMatchObject({
      verdict: 'violated',
      files: { trace: 'a/trace.jsonl' },
    });
  });

  it('keeps the known bug in the command that it prints', async () => {
    bench.outcome = (seed) => resultOf(seed, true);
    sandbox.mutant = 'vote-twice';
    expect(await run('replay', 'a/trace.jsonl', '--mutant', 'vote-twice')).toBe(1);
    expect(sandbox.stdout).toContain('npm run sim -- replay a/trace.jsonl --mutant vote-twice\n');
  });

  it('names the first divergence: exit code 3 with line, event, expected and seen', async () => {
    bench.divergence = { line: 17, event: 16, expected: '{"n":16,"e":"timer"}', seen: '{"n":16,"e":"drop"}' };
    expect(await run('replay', 'a/trace.jsonl')).toBe(3);
    expect(sandbox.stderr.split('\n')).toEqual([
      'error: a/trace.jsonl:17: the run diverges from the trace at event 16',
      '  in the trace  {"n":16,"e":"timer"}',
      '  in this run   {"n":16,"e":"drop"}',
      'For programs, use the version of Node that wrote the trace. Other causes: docs/guides/debugging.md.',
      '',
    ]);
    expect(await run('replay', 'a/trace.jsonl', '--json')).toBe(3);
    expect(errorDocumentSchema.parse(document()).error).toMatchObject({
      kind: 'divergence',
      file: 'a/trace.jsonl',
      line: 17,
    });
  });

  it('gives the current verdict if the trace was written by other code', async () => {
    bench.traceDigest = 'ffffffffffffffff';
    bench.divergence = { line: 17, event: 16, expected: 'a', seen: 'b' };
    expect(await run('replay', 'a/trace.jsonl')).toBe(0);
    expect(sandbox.stdout).toMatch(
      /^The trace was written by other code .*line 17 of the trace, event 16\. Current verdict:\n\nPASSED/,
    );
    expect(await run('replay', 'a/trace.jsonl', '--json')).toBe(0);
    expect(runDocumentSchema.parse(document()).verdict).toBe('passed');
    expect(sandbox.stderr).toContain('The trace was written by other code');
  });

  it('reports that changed code still matches the trace', async () => {
    bench.traceDigest = 'ffffffffffffffff';
    expect(await run('replay', 'a/trace.jsonl')).toBe(0);
    expect(sandbox.stdout).toContain('Every event still matches the trace.');
  });

  it('does not attribute an edited header to changed code', async () => {
    bench.traceDigest = 'ffffffffffffffff';
    bench.divergence = { line: 1, event: null, expected: 'a', seen: 'b' };
    expect(await run('replay', 'a/trace.jsonl')).toBe(3);
    expect(sandbox.stderr).toContain('a/trace.jsonl:1: the run diverges from the trace at line 1');
  });

  it('rejects a file that is not a trace: exit code 2 with line and column', async () => {
    expect(await run('replay', 'cut.jsonl')).toBe(2);
    expect(sandbox.stderr).toBe('error: cut.jsonl:12:1: found the end of the file, expected the footer\n');
  });
});
