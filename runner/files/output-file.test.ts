import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ON_LINUX } from '../../dev/vitest/host.ts';
import { CommandError } from '../host/command-error.ts';
import { OutputFile, expectWritable, writeFileWhole } from './output-file.ts';

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'lockstep-output-'));
});
afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

describe('an output file', () => {
  it('appears under its name only once it is complete, and creates its directories', () => {
    const path = join(directory, 'a/b/file.txt');
    const file = new OutputFile(path);
    file.write('x'.repeat(100_000));
    file.write('end\n');
    expect(existsSync(path)).toBe(false);
    file.finish();
    expect(readFileSync(path, 'utf8')).toBe(`${'x'.repeat(100_000)}end\n`);
    expect(readdirSync(join(directory, 'a/b'))).toEqual(['file.txt']);
  });

  it('keeps the previous file until it is finished, and permanently if it is abandoned', () => {
    const path = join(directory, 'file.txt');
    writeFileWhole(path, 'old');
    const file = new OutputFile(path);
    file.write('new');
    file.abandon();
    file.abandon();
    expect(readFileSync(path, 'utf8')).toBe('old');
    expect(readdirSync(directory)).toEqual(['file.txt']);
    writeFileWhole(path, 'new ü');
    expect(readFileSync(path, 'utf8')).toBe('new ü');
  });

  it('closes its descriptor only once, since another file may reuse the number', () => {
    const file = new OutputFile(join(directory, 'first.txt'));
    file.abandon();
    const other = openSync(join(directory, 'other.txt'), 'w');
    file.abandon();
    expect(() => writeSync(other, 'still open')).not.toThrow();
    closeSync(other);
  });

  it('explains why it cannot be written', () => {
    writeFileSync(join(directory, 'file'), '');
    const attempts = [
      () => new OutputFile(join(directory, 'file/below')),
      () => {
        writeFileWhole(directory, 'a directory is in the way');
      },
      () => {
        expectWritable(join(directory, 'file'));
      },
      () => {
        expectWritable(join(directory, 'file/below/further'));
      },
    ];
    for (const attempt of attempts) {
      expect(attempt).toThrow(CommandError);
      expect(attempt).toThrow(/^cannot write (?:[A-Z]:)?[\\/].*: [a-zA-Z/]/);
    }
    expect(readdirSync(directory)).toEqual(['file']);
  });

  it.runIf(ON_LINUX)('fails instead of retrying forever if the file system refuses new directories', () => {
    expect(() => new OutputFile('/proc/lockstep/a/b.txt')).toThrow(CommandError);
  });

  it('can be checked for writability without creating anything', () => {
    expectWritable(join(directory, 'not/yet/there'));
    expectWritable(directory);
    expect(readdirSync(directory)).toEqual([]);
  });
});
