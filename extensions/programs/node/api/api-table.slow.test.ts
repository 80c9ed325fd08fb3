import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

/** Runs a script in a new process, whose API no library has changed. Returns the JSON that it prints. */
function resultOf(script: string): Record<string, unknown> {
  const file = fileURLToPath(new URL(`testing/${script}`, import.meta.url));
  return JSON.parse(
    execFileSync(process.execPath, ['--no-warnings', '--import', 'tsx', file], { encoding: 'utf8' }),
  ) as Record<string, unknown>;
}

it('lists every member of the running Node; to add one, see extensions/programs/node/README.md', () => {
  expect(resultOf('unlisted-members.ts')).toEqual([]);
});

describe('in a Node with members that the table lacks', () => {
  const outcomes = resultOf('newer-node.ts');

  it.each([
    ['an export of a copied module', 'crypto.newer'],
    ['an export, through promisify', 'crypto.newer'],
    ['an export, in a try block', 'util.newer'],
    ['an export of a shared module', 'stream.newer'],
    ['an export that is not configurable', 'zlib.newer'],
    ['a function of a namespace', 'http.space.call'],
    ['a static method', 'Buffer.newer'],
    ['a static method, through promisify', 'Buffer.newer'],
    ['a method of a shared class', 'Blob.prototype.newer'],
    ['a getter of a shared class', 'URL.prototype.newer'],
    ['an inherited method', 'net.Server.prototype.newer'],
    ['the first static method of a class', 'string_decoder.StringDecoder.newer'],
    ['a function of the language', 'Math.newer'],
    ['a method of a simulated class', 'net.Socket.prototype.newer'],
    ['a static method of a simulated class', 'fs.Dir.newer'],
    ['a method of an unexported class', 'Timeout.prototype.newer'],
    ['a missing function', 'process.newer'],
    ['a missing function, by another name', 'process.newer'],
    ['a missing function, imported by name', 'os.newer'],
    ['a missing function, in a program that logs the error and exits', 'os.newer'],
    ['a missing namespace', 'os.space'],
    ['a global class', 'Newer'],
    ['a global function', 'newer'],
    ['a global namespace', 'Space'],
    ['a global object', 'space'],
  ])('refuses %s', (use, api) => {
    expect(outcomes[use]).toBe(`refused ${api}`);
  });

  it('lets a program test for a missing member, and fall back', () => {
    expect(outcomes['fallbacks']).toBe('logs undefined false undefined undefined');
  });

  it.each([
    'a crash after a fallback',
    'a missing name, after a fallback',
    "a missing list, beside a test runner's global",
    "a missing response, beside a test runner's global",
    "a missing method, named like a test runner's global",
  ])("still reports a program's own crash: %s", (use) => {
    expect(outcomes[use]).toBe('crashed');
  });

  it("lets Node's own code use such a member", () => {
    expect(outcomes['a call by Node']).toBe('logs file:///a');
  });

  it('does not refuse what a library has added to the language', () => {
    expect(outcomes['a polyfill']).toBe('logs filled');
  });
});
