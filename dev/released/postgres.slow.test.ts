import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { createBackend } from '../../runner/create-backend.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { missingOutput } from './testing/missing-output.ts';
import { releasedProject } from './testing/released-project.ts';
import { expectReplayed, expectSamePlan, expectShownWhole } from './testing/stored-trace.ts';

const SCENARIO = 'stored/shop/scenario.yaml';
const TRACE = 'stored/shop/trace.jsonl.gz';

const sandbox = releasedProject();
symlinkSync(inRepository('node_modules'), join(sandbox.directory, 'node_modules'));
afterAll(() => {
  sandbox.remove();
});

it('the shrunk scenario has the same plan', () => expectSamePlan(sandbox, SCENARIO, TRACE));

it('the shrunk scenario still finds the bug, and the document has every field', async () => {
  const options = ['--scenario', `./${SCENARIO}`, '--no-shrink', '--json'];
  expect(await sandbox.run(createBackend(sandbox.host()), ...options)).toBe(1);
  expect(JSON.parse(sandbox.stdout)).toMatchObject({ violation: { property: 'no-stock-is-below-zero' } });
  expect(missingOutput('documents/violated-postgres.json', sandbox.stdout)).toEqual([]);
});

it('the trace is replayed to its violation', () => expectReplayed(sandbox, TRACE));

it('the trace is shown in full', () => expectShownWhole(sandbox, TRACE));
