import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { expect } from 'vitest';
import { REACHED } from './probes.ts';

/* Vitest runs this before each test file. The probes that follow in the log were reached by that file. */

const { MUTATION_LOG: log } = process.env;
const { testPath } = expect.getState();
if (log === undefined || testPath === undefined) throw new Error('the log or the test file is unknown');
appendFileSync(log, `${relative('.', testPath)}\n`);
Reflect.deleteProperty(globalThis, REACHED);
