import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import type { Listener } from '../../agent/messages/messages.ts';
import { observedStartOf } from './observed-start.ts';

const LISTENER: Listener = { port: 80, cwd: '/app', argv: ['/app/a.js'], execArgv: [], env: {} };

it.runIf(ON_LINUX).each<[string, Partial<Listener>]>([
  ["node a.js 'two words'", { argv: ['a.js', 'two words'] }],
  ['node .', { argv: ['/app'] }],
  ['cd api && node a.js', { cwd: '/app/api', argv: ['/app/api/a.js'] }],
  ['node -r dotenv/config a.js', { execArgv: ['--inspect', '-r', 'dotenv/config'] }],
  ['node --import ./hook.js a.js', { execArgv: ['--import', 'file:///app/hook.js'] }],
  ['node a.js', { execArgv: ['-r', '/tool/hook.js', '-r', '/app/node_modules/watcher/hook.js'] }],
  ['node -r ./node_modules/tsx/hook.js a.js', { execArgv: ['-r', '/app/node_modules/tsx/hook.js'] }],
  ['node -r ./b.js -r c a.js', { env: { NODE_OPTIONS: ' -r  "/app/b.js"' }, execArgv: ['-r', 'c'] }],
  [`node -r 'b"c' a.js`, { execArgv: ['-r', 'b"c'] }],
])('derives the command %s', (command, listener) => {
  expect(observedStartOf({ ...LISTENER, ...listener }, '/app', {}).command).toBe(command);
});

it.runIf(ON_LINUX)('keeps the variables that scripts have added or changed, but not those of tools', () => {
  const env = { SAME: '1', CHANGED: '2', ADDED: '3', npm_command: 'start' };
  expect(observedStartOf({ ...LISTENER, env }, '/app', { SAME: '1', CHANGED: '1' })).toEqual({
    command: 'node a.js',
    entry: '/app/a.js',
    added: { CHANGED: '2', ADDED: '3' },
    port: 80,
  });
});
