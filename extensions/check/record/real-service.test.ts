import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { realStartOf, variablesOf } from './real-service.ts';

const FILES = { 'package.json': {}, '.env': 'A=1\nB=1\nC=1', 'own/.env': 'A=0', 'own/b.env': 'B=2\nC=2' };

it("reads env files from the working folder or else from the system's, and lets later values win", () => {
  const folder = join(temporaryProject(FILES), 'own');
  const options = { envFile: ['.env', 'missing', 'b.env'], env: { C: '3' } };
  expect(variablesOf({ entry: 'npm start', folder, options })).toEqual({ A: '1', B: '2', C: '3' });
  expect(variablesOf({ entry: 'npm start', folder, options: { cwd: '.', envFile: '.env' } })).toEqual({
    A: '0',
  });
});

it.runIf(ON_LINUX).each(['a.js', 'a.cjs', 'a.mjs'])(
  'starts %s with Node, and a command as it is',
  async (file) => {
    const folder = temporaryProject({ 'package.json': {}, [file]: '' });
    const start = (entry: string) => realStartOf({ entry, folder, options: { args: ['b c'] } });
    const common = { kind: 'command', cwd: folder, env: {} };
    expect(await start(`./${file}`)).toEqual({ ...common, command: `node ${join(folder, file)} 'b c'` });
    expect(await start('npm start')).toEqual({ ...common, command: "npm start 'b c'" });
  },
);
