import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { FakeBackend, resultOf } from '../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { violatedResult } from '../../reports/testing/sample.ts';
import { NO_PROGRESS } from '../host/progress.ts';
import { addStepSummary } from './step-summary.ts';

let sandbox: Sandbox;
let backend: FakeBackend;

beforeEach(() => {
  sandbox = new Sandbox();
  backend = new FakeBackend();
  sandbox.environment = { GITHUB_STEP_SUMMARY: 'summary.md' };
  writeFileSync(join(sandbox.directory, 'summary.md'), 'before\n');
});
afterEach(() => {
  sandbox.remove();
});

const summary = (): string => readFileSync(join(sandbox.directory, 'summary.md'), 'utf8');

it('the GitHub step summary gets each failed run and each campaign, after its existing content', async () => {
  expect(await sandbox.run(backend, '--seed', '1')).toBe(0);
  expect(summary()).toBe('before\n');
  backend.outcome = () => violatedResult;
  expect(await sandbox.run(backend, '--seed', '1', '--no-shrink')).toBe(1);
  expect(summary()).toMatch(/^before\n### Lockstep\n\n```text\nVIOLATED {2}[^]*\n```\n\n$/);
  backend.shrinks = 3;
  expect(await sandbox.run(backend, '--seed', '1', '--json')).toBe(1);
  expect(summary()).toMatch(/```text\nVIOLATED {2}.*\n? .*shrunk to /);
  backend.outcome = (seed) => resultOf(seed, false);
  expect(await sandbox.run(backend, '--seeds', '1..3')).toBe(0);
  expect(summary()).toMatch(/```text\nPASSED {2}chaos: 3 runs/);
  expect(summary().match(/^### Lockstep$/gm)).toHaveLength(3);
});

it('the GitHub step summary escapes Markdown, and a failure to write it does not lose the result', () => {
  addStepSummary(['```', '# no title'], sandbox.host(), []);
  expect(summary()).toContain('````text\n```\n# no title\n````\n');
  const warning = vi.fn();
  addStepSummary(['x'], { ...sandbox.host(), progress: { ...NO_PROGRESS, warning } }, ['summary.md']);
  expect(warning).toHaveBeenCalledWith(
    'cannot write to GITHUB_STEP_SUMMARY: it is a file that the command reads',
  );
  expect(summary()).not.toContain('x\n');
  mkdirSync(join(sandbox.directory, 'folder'));
  sandbox.environment = { GITHUB_STEP_SUMMARY: 'folder' };
  addStepSummary(['x'], { ...sandbox.host(), progress: { ...NO_PROGRESS, warning } }, []);
  expect(warning).toHaveBeenLastCalledWith(
    expect.stringMatching(/GITHUB_STEP_SUMMARY: (?:illegal operation|operation not permitted|bad file)/),
  );
});
