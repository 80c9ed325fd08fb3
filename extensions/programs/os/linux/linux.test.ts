import fs from 'node:fs';
import os from 'node:os';
import util from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { createBuiltinRequire } from '../../node/modules.ts';
import { inProgram } from '../../node/testing/in-program.ts';
import { fsConstants, mergedConstants, osConstants } from './constants.ts';
import { getSystemErrorMap, getSystemErrorName } from './error-numbers.ts';
import { machinePathOf, machineUrlOf } from './file-urls.ts';

describe.runIf(ON_LINUX && process.arch === 'x64')('as in the Node of a real Linux machine', () => {
  it.each([
    ['fs.constants', fsConstants, fs.constants],
    ['os.constants', osConstants, os.constants],
    ['node:constants', mergedConstants(), process.getBuiltinModule('node:constants')],
    ['the system errors', [...getSystemErrorMap()], [...util.getSystemErrorMap()]],
  ])('%s have the same names, order and values', (_name, simulated, real) => {
    expect(JSON.stringify(simulated, null, 1)).toBe(JSON.stringify(real, null, 1));
  });

  it('an unknown error has the same name', () => {
    expect(getSystemErrorName(-9999)).toBe(util.getSystemErrorName(-9999));
  });
});

it('a program sees the values of Linux on every host', () =>
  inProgram(() => {
    const builtin = createBuiltinRequire() as typeof process.getBuiltinModule;
    expect(builtin('fs').constants.O_SYNC).toBe(0o4010000);
    expect(builtin('fs/promises').constants.O_CREAT).toBe(0o100);
    expect(builtin('constants').ENOTEMPTY).toBe(39);
    expect(builtin('os').constants.signals.SIGUSR2).toBe(12);
    expect(builtin('util').getSystemErrorName(-111)).toBe('ECONNREFUSED');
    expect(builtin('url').fileURLToPath('file:///app/a%20b.js')).toBe('/app/a b.js');
    expect(builtin('url').pathToFileURL('/').href).toBe('file:///');
  }));

it('a path has no drive in its URL, and comes back from it unchanged', async () => {
  const name = fc.stringMatching(/^[a-zé %#?\\][a-z.: %#?\\]{0,5}$/);
  const paths = fc.tuple(fc.array(name), fc.boolean()).map(([names, isFolder]) => {
    return `/${[...names, ...(isFolder ? [''] : [])].join('/')}`;
  });
  await fc.assert(
    fc.property(paths, (path) => {
      expect(machinePathOf(machineUrlOf(path))).toBe(path);
    }),
    { seed: 1 },
  );
});
