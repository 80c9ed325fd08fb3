import * as fs from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { maskInput } from '../../platform/secrets/secrets.ts';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { differingInput } from '../backend/external-inputs.ts';
import { InputRecorder } from './input-recorder.ts';
import { variableOf } from './input-values.ts';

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

describe('the current value of an input that another machine has read', () => {
  const readers = [
    ['readFileSync', 'text', 'utf8'],
    ['readFileSync', 'text', 'base64'],
    ['readFileSync', 'text', undefined],
    ['readFileSync', 'sub/a', 'latin1'],
    ['readdirSync', 'sub', undefined],
    ['readdirSync', 'sub', { withFileTypes: true }],
    ['readdirSync', '.', { recursive: true }],
    ['existsSync', 'sub/a', undefined],
  ] as const;
  const project = (text: string) => temporaryProject({ text, [`sub/${text}`]: text });
  const recorderIn = (directory: string) => new InputRecorder(directory, () => true);

  it.each(readers)('differs only if the project does, for %s of %s with %j', (reader, path, options) => {
    const directory = project('a');
    const worker = recorderIn(directory);
    (worker.moduleFor('fs', { ...fs }) as typeof fs)[reader](join(directory, path), options);
    const names = Object.keys(worker.all);

    const [same, other] = ['a', 'b'].map((text) => recorderIn(project(text)).current(names));

    expect(names).toHaveLength(1);
    expect(same).toEqual(worker.all);
    expect(differingInput(worker.all, other ?? {})).toBe(names[0]);
  });

  it('is known for a variable, and is not recorded as read', () => {
    const [worker, starter] = [recorderIn('/'), recorderIn('/')];
    for (const name of ['PATH', 'UNSET']) void worker.process.env[name];

    expect(starter.current(Object.keys(worker.all))).toEqual(worker.all);
    expect(starter.all).toEqual({});
  });

  it('stays the same when the file is edited later', () => {
    const directory = project('a');
    const starter = recorderIn(directory);
    const before = starter.current(['the file text']);

    fs.writeFileSync(join(directory, 'text'), 'edited');

    expect(Object.keys(before)).toEqual(['the file text']);
    expect(starter.current(['the file text'])).toEqual(before);
  });

  it("ignores the case of a variable's name only on Windows", () => {
    const [windows, linux] = (['win32', 'linux'] as const).map((platform) =>
      variableOf('PATH', { Path: 'bin' }, platform),
    );

    expect({ windows, linux }).toEqual({ windows: 'bin', linux: undefined });
  });

  it('is unknown for a path outside the project', () => {
    const names = ['the file ../temporary/text', 'the presence of ..'];

    expect(recorderIn(project('a')).current(names)).toEqual({});
  });
});

describe.each([
  {
    kind: 'variable',
    write: (_files: typeof fs, _directory: string, text: string) => vi.stubEnv('OWN', text),
    read: (recorder: InputRecorder) => recorder.process.env['OWN'],
  },
  {
    kind: 'file',
    write: (files: typeof fs, directory: string, text: string) =>
      files.writeFileSync(join(directory, 'own'), text),
    read: (_recorder: InputRecorder, files: typeof fs, directory: string) =>
      files.readFileSync(join(directory, 'own')),
  },
])('a $kind that the system writes', ({ write, read }) => {
  afterEach(() => vi.unstubAllEnvs());

  /** Returns the recorder of a new machine after the steps: `loaded`, `read` or `write TEXT`. */
  function machineAfter(...steps: string[]): InputRecorder {
    const directory = temporaryProject({});
    const recorder = new InputRecorder(directory, () => true);
    const files = recorder.moduleFor('fs', { ...fs }) as typeof fs;
    for (const step of steps)
      if (step === 'loaded') recorder.finishLoading();
      else if (step === 'read') read(recorder, files, directory);
      else write(files, directory, step.replace('write ', ''));
    vi.unstubAllEnvs();
    return recorder;
  }

  it('is not expected on a machine without runs, if a run has written it', () => {
    const worker = machineAfter('loaded', 'write a', 'read');

    expect(machineAfter('loaded').current(Object.keys(worker.all))).toEqual({});
  });

  it('is no input of the runs that have written it', () => {
    expect(machineAfter('loaded', 'write a', 'read').all).toEqual({});
  });

  it('is an ordinary input if it is written while the system loads', () => {
    const worker = machineAfter('write a', 'loaded', 'read');

    const here = machineAfter('loaded').current(Object.keys(worker.all));

    expect(differingInput(worker.all, here)).toMatch(/^the (variable OWN|file own)$/);
  });

  it('keeps the value of its first read', () => {
    const [one, other] = ['b', 'c'].map(
      (text) => machineAfter('write a', 'loaded', 'read', `write ${text}`, 'read').all,
    );

    expect(one).toEqual(other);
  });
});

it('lets a system assign a variable that is already set', () => {
  vi.stubEnv('OWN', 'of the shell');

  new InputRecorder('/', () => true).process.env['OWN'] = 'of the system';

  expect(process.env['OWN']).toBe('of the system');
  vi.unstubAllEnvs();
});

it.each<[string, (files: typeof fs, path: string) => unknown]>([
  ['appends to', (files, path) => files.appendFileSync(path, 'a')],
  ['copies to', (files, path) => files.copyFileSync(join(path, '../../text'), path)],
  ['renames to', (files, path) => files.renameSync(join(path, '../../text'), path)],
  ['opens for writing', (files, path) => files.closeSync(files.openSync(path, 'w'))],
])('takes no input from a file that a run %s, nor from its folder', (_how, write) => {
  const directory = temporaryProject({ text: 'a', 'sub/other': '' });
  const recorder = new InputRecorder(directory, () => true);
  const files = recorder.moduleFor('fs', { ...fs }) as typeof fs;
  const path = join(directory, 'sub/own');
  recorder.finishLoading();

  files.existsSync(path);
  write(files, path);
  files.readFileSync(path);
  files.readdirSync(join(directory, 'sub'));
  files.readFileSync(join(directory, 'sub/other'));

  expect(Object.keys(recorder.all)).toEqual(['the file sub/other']);
});

it('knows the secrets of a file that the system reads, which its requests may then hold', () => {
  const apiKey = 'x9Acme4k7Qz2Lm8Rt5Wb';
  const directory = temporaryProject({ 'partner.json': { apiKey } });
  const files = new InputRecorder(directory, () => true).moduleFor('node:fs', { ...fs }) as typeof fs;
  expect(maskInput(apiKey)).toBe(apiKey);
  files.readFileSync(join(directory, 'partner.json'));
  expect(maskInput(apiKey)).toMatch(/^\(\(secret:API_KEY@.*partner\.json\)\)$/);
});
