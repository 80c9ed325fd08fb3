import { expect, it, vi } from 'vitest';
import { fsConstants, osConstants } from '../linux/constants.ts';
import { inProgram } from '../../node/testing/in-program.ts';
import { systemError } from './system-error.ts';

const { O_APPEND, O_CREAT, O_DSYNC, O_RDWR, O_SYNC, O_TRUNC } = fsConstants;

it.each([
  ['O_SYNC', O_SYNC, 'all'],
  ['O_DSYNC', O_DSYNC, 'data'],
  ['neither', 0, null],
])('knows what a write syncs in a file that was opened with %s', (_name, flag, scope) =>
  inProgram(({ files }) => {
    expect(files.syncScopeOf(files.openFile('a', O_CREAT | O_RDWR | flag, 0o644))).toBe(scope);
  }),
);

it('traces each operation once, unless tracing is off', () =>
  inProgram(({ files: traced, kernel }) => {
    const actions: unknown[] = [];
    vi.spyOn(traced.disk, 'trace').mockImplementation((action) => void actions.push(action().did));
    for (const files of [traced, traced.fork({ isTraced: false })]) {
      const fd = files.openFile('a', O_CREAT | O_RDWR | O_TRUNC, 0o644);
      files.read(fd, Buffer.alloc(9), 0);
      files.write(fd, Buffer.from('hi'), 0);
      for (const position of [1, 2]) files.read(fd, Buffer.alloc(9), position);
      files.find('stat', 'a');
      kernel.spend(3000);
      files.touch('a', files.find('stat', 'a'), { modified: files.disk.now + 1 });
      files.find('stat', 'a');
      files.openFile('a', O_RDWR | O_TRUNC, 0);
      files.rename('a', 'b');
      files.openFile('/tmp', 0, 0);
      expect(() => files.unlink('a')).toThrow('ENOENT');
      expect(() => files.truncate(fd, -1)).toThrow('EINVAL');
      expect([...files.written]).toEqual(['/a', '/b']);
      expect(files.takeTransferred()).toBe(0);
    }
    const expected = [
      { kind: 'create' },
      { kind: 'read', size: 0, text: '' },
      { kind: 'write', size: 2, text: 'hi' },
      { kind: 'read', size: 1, text: 'i' },
      { kind: 'look', age: 0 },
      { kind: 'look', age: 3 },
      { kind: 'touch' },
      { kind: 'look' },
      { kind: 'empty' },
      { kind: 'rename', to: '/b' },
      { kind: 'fail', code: 'ENOENT' },
    ];
    expect(actions).toEqual(expected.map((action) => ({ ...action, file: '/a' })));
  }));

it.each([
  [0, 0, 5000, 5000],
  [0, 0, 5001, 4096],
  [0, null, 3193, 3192],
  [O_APPEND, 0, 3193, 3192],
  [0, null, 3192, 'ENOSPC'],
  [0, 4096, 1000, 'ENOSPC'],
])(
  'on a full disk, a write to a file of 5000 bytes with flags %i at %s of %i bytes gives %s',
  (flags, at, size, result) =>
    inProgram(({ files }) => {
      const fd = files.openFile('a', O_CREAT | O_RDWR | flags, 0o644);
      files.write(fd, Buffer.alloc(5000), null);
      vi.spyOn(files.disk, 'isFull', 'get').mockReturnValue(true);
      const write = (): number => files.writePart(fd, Buffer.alloc(size), at);
      if (typeof result === 'string') expect(write).toThrow(result);
      else expect(write()).toBe(result);
    }),
);

it('traces a short write with the number of bytes that it was given', () =>
  inProgram(({ files }) => {
    const fd = files.openFile('a', O_CREAT | O_RDWR, 0o644);
    const actions: unknown[] = [];
    vi.spyOn(files.disk, 'trace').mockImplementation((action) => void actions.push(action().did));
    vi.spyOn(files.disk, 'isFull', 'get').mockReturnValue(true);
    files.writePart(fd, Buffer.alloc(5000), null);
    expect(actions).toStrictEqual([{ kind: 'write', file: '/a', size: 4096, requested: 5000 }]);
  }));

it('follows at most 40 symlinks in a path, as Linux does', () =>
  inProgram(({ files }) => {
    files.makeLink('.', 'link');
    expect(files.realPath(`${'link/'.repeat(40)}tmp`)).toBe('/tmp');
    expect(() => files.realPath(`${'link/'.repeat(41)}tmp`)).toThrow('ELOOP');
  }));

it.each([
  'EPERM',
  'ENOENT',
  'EBADF',
  'EACCES',
  'EEXIST',
  'EXDEV',
  'EBUSY',
  'ENOTDIR',
  'EISDIR',
  'EINVAL',
  'ENOSPC',
  'ENAMETOOLONG',
  'ENOTEMPTY',
  'ELOOP',
  'ESTALE',
] as const)('gives %s the number that Linux has for it', (code) => {
  expect({ ...systemError(code, 'call') }).toStrictEqual({
    code,
    errno: -osConstants.errno[code],
    syscall: 'call',
  });
});
