import { expect, it } from 'vitest';
import { hostShell, powershellQuote, withVariables } from './shell.ts';

it.each([
  ['linux', {}, 'posix'],
  ['darwin', {}, 'posix'],
  ['win32', {}, 'powershell'],
  ['win32', { MSYSTEM: 'MINGW64' }, 'posix'],
] as const)('commands on %s with the variables %j are for %s', (platform, env, shell) => {
  expect(hostShell({ platform, env })).toBe(shell);
});

it.each([
  ['reports/out/a-1/trace.jsonl', 'reports/out/a-1/trace.jsonl'],
  ['C:\\out\\a.yaml', 'C:\\out\\a.yaml'],
  ['-run', '-run'],
  ['-tags=a.b', '"-tags=a.b"'],
  ['a,b', '"a,b"'],
  ['^TestA$', '"^TestA$"'],
  ["it's $HOME", `"it's \`$HOME"`],
  ['a\nb', '"a$([char]::ConvertFromUtf32(10))b"'],
  ['', '""'],
])('PowerShell gets the argument %j as %s', (text, quoted) => {
  expect(powershellQuote(text)).toBe(quoted);
});

it.each([
  ['posix', "A='x y' B=1 test"],
  ['powershell', '$env:A="x y"; $env:B="1"; test; $env:A=$null; $env:B=$null'],
] as const)('variables in %s hold for one command', (shell, line) => {
  expect(withVariables({ A: 'x y', B: '1' }, 'test', shell)).toBe(line);
});
