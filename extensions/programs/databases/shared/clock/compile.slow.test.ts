import { chmodSync, readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { LAUNCHER } from '../../../view/launcher.generated.ts';
import { PROCESSORS, compileLibrary, compilerFor, pathOf, sourceDigest } from './compile.ts';
import { EVENT_LOOP } from './event-loop.generated.ts';
import { MACHINE_CLOCK } from './machine-clock.generated.ts';
import { MIGRATION_PROCESS } from './migration-process.generated.ts';
import { SERVER_PROCESSES } from './server-processes.generated.ts';
import { SERVER_RUNTIME } from './server-runtime.generated.ts';

const MADE = (
  [
    { name: 'machine-clock', library: MACHINE_CLOCK },
    { name: 'event-loop', library: EVENT_LOOP },
    { name: 'server-processes', library: SERVER_PROCESSES },
    { name: 'server-runtime', library: SERVER_RUNTIME },
    { name: 'migration-process', library: MIGRATION_PROCESS },
    { name: 'launcher', library: LAUNCHER },
  ] as const
).flatMap(({ name, library }) =>
  PROCESSORS.map((processor) => ({
    name,
    processor,
    made: inflateRawSync(Buffer.from(library[processor], 'base64')),
    source: readFileSync(`${pathOf(name)}.generated.ts`, 'utf8'),
  })),
);

it.each(MADE)(
  'the stored binary of the C library $name for $processor was built from the current source',
  ({ name, made }) => {
    expect(made.includes(sourceDigest(name))).toBe(true);
  },
);

it.for(MADE)(
  'the stored binary of the C library $name for $processor is reproduced exactly by the same compiler version',
  ({ name, processor, made, source }, { skip }) => {
    const compiler = compilerFor(processor);
    skip(
      !source.includes(`// ${compiler}\n`),
      `it was not built with this machine's compiler (${compiler ?? 'none'})`,
    );
    expect(compileLibrary(name, processor).equals(made)).toBe(true);
  },
);

it('finds the version of a compiler only if it is installed', () => {
  const folder = temporaryProject({ 'x86_64-linux-gnu-gcc': '#!/bin/sh\necho gcc 1; echo Copyright' });
  chmodSync(`${folder}/x86_64-linux-gnu-gcc`, 0o755);
  vi.stubEnv('PATH', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(PROCESSORS.map(compilerFor)).toEqual(['gcc 1', null]);
});
