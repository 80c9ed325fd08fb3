import * as fs from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../programs/testing/temporary-project.ts';
import { InputRecorder } from './input-recorder.ts';

it('records files under the same names and digests in any checkout, unless their contents differ', () => {
  const [one = {}, other = {}] = ['a', 'b'].map((text) => {
    const directory = temporaryProject({ same: 'same', text, bytes: text, [`sub/${text}`]: '' });
    const recorder = new InputRecorder(directory, () => true);
    const files = recorder.moduleFor('node:fs', { ...fs }) as typeof fs;
    expect(files.readFileSync(pathToFileURL(join(directory, 'text')), 'utf8')).toBe(text);
    files.readFileSync(Buffer.from(join(directory, 'bytes')));
    files.readFileSync(join(directory, 'same'), text === 'a' ? 'utf8' : null);
    files.readdirSync(join(directory, 'sub'));
    files.existsSync(join(directory, 'sub/a'));
    for (const path of [join(directory, 'gone'), -1])
      expect(() => files.readFileSync(path)).toThrow(/ENOENT|path|fd|EBADF/);
    // The first value counts.
    files.writeFileSync(join(directory, 'same'), text);
    files.readFileSync(join(directory, 'same'));
    return recorder.all;
  });
  expect(Object.fromEntries(Object.keys(one).map((name) => [name, one[name] === other[name]]))).toEqual({
    'the file text': false,
    'the file bytes': false,
    'the file same': true,
    'the folder sub': false,
    'the presence of sub/a': false,
    'the file gone': true,
  });
});

it("records the variables that the user's own code reads or tests for", () => {
  const recorder = new InputRecorder('/', ({ message }) => !message.includes('OF_A_PACKAGE'));
  const { env, pid } = recorder.moduleFor('process', process) as typeof process;
  expect(pid).toEqual(process.pid);
  expect(env['PATH']).toEqual(process.env['PATH']);
  expect('UNSET' in env).toBe(false);
  expect(env['OF_A_PACKAGE']).toBeUndefined();
  expect(Symbol.iterator in env).toBe(false);
  expect(Reflect.get(env, Symbol.iterator)).toBeUndefined();
  expect(Object.keys(recorder.all)).toEqual(['the variable PATH', 'the variable UNSET']);
  expect(recorder.moduleFor('other', fs)).toBe(fs);
});
