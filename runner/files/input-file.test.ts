import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import { loadScenario } from './scenario-loader.ts';
import { FakeBackend } from '../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

const written = (name: string, bytes: Buffer): string => {
  writeFileSync(join(sandbox.directory, name), bytes);
  return `./${name}`;
};

/** A text in the encodings and line endings with which people save files. */
const SAVED: readonly (readonly [how: string, save: (text: string) => Buffer])[] = [
  ['with CRLF line ends', (text) => Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['with a byte order mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['in UTF-16', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['in UTF-16, big end first', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ['with carriage returns alone', (text) => Buffer.from(text.replaceAll('\n', '\r'))],
  ['with empty lines at the end', (text) => Buffer.from(`${text}\n \n\n`)],
];

const SCENARIO = 'name: mine\nsummary: über\nnetwork: { loss: 1% }\nduration: 10s # lang genug\n';
const HISTORY = [
  { process: 'ü', type: 'invoke', f: 'write', value: '上' },
  { process: 'ü', type: 'ok', f: 'write', value: '上' },
  { process: 1, type: 'invoke', f: 'read', value: null },
  { process: 1, type: 'ok', f: 'read', value: 'x' },
]
  .map((line) => `${JSON.stringify(line)}\n`)
  .join('');

const scenarioOf = (file: string): ReturnType<typeof loadScenario> =>
  loadScenario(file, DEFAULT_SYSTEM.form, DEFAULT_SYSTEM.catalogue, sandbox.directory);

describe.each(SAVED)('a text that was saved %s', (_, save) => {
  it('is read as the same scenario', () => {
    const plain = scenarioOf(written('plain.yaml', Buffer.from(SCENARIO)));
    const saved = scenarioOf(written('saved.yaml', save(SCENARIO)));
    expect(saved).toEqual(plain);
  });

  it('is read as the same history', async () => {
    const windowOf = async (file: string): Promise<unknown> => {
      const argv = ['check-history', file, '--model', 'register', '--json'];
      expect(await sandbox.run(new FakeBackend(), ...argv)).toBe(1);
      return (JSON.parse(sandbox.stdout) as { window: unknown }).window;
    };
    const plain = await windowOf(written('plain.jsonl', Buffer.from(HISTORY)));
    expect(plain).toMatchObject([{ value: '上' }, { value: 'x', invoked: 3, answered: 4 }]);
    expect(await windowOf(written('saved.jsonl', save(HISTORY)))).toEqual(plain);
  });
});

it.each([
  ['latin1', 'line 2 is not UTF-8'],
  ['utf16le', 'UTF-16 without a byte order mark'],
] as const)('a scenario in %s is refused with the cause', (encoding, cause) => {
  expect(() => scenarioOf(written('old.yaml', Buffer.from(SCENARIO, encoding)))).toThrow(cause);
});
