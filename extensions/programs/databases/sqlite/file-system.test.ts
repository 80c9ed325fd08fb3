import { afterEach, expect, it, vi } from 'vitest';
import { Files } from '../../os/disk/files.ts';
import { program } from '../../runtime/current.ts';
import { simulate } from '../../script/simulate.ts';
import { FileSystem } from './file-system.ts';
import { Library } from './library.ts';

afterEach(() => void vi.restoreAllMocks());

/** The constants of `sqlite3.h`. */
const [OK, FULL, CANTOPEN, READ, SHORT_READ, WRITE, TRUNCATE, DELETE, DELETE_NOENT] = [
  0, 13, 14, 266, 522, 778, 1546, 2570, 5898,
];
const [READONLY, CREATE, DELETEONCLOSE, EXCLUSIVE, MAIN_JOURNAL] = [1, 2 | 4, 8, 16, 0x800];

/** Returns the functions of a new VFS as SQLite calls them, with memory for a file and for results. */
function created() {
  const library = new Library();
  const pointersTo = vi.spyOn(library, 'pointersTo');
  const system = new FileSystem(library);
  const vfs = pointersTo.mock.calls[0][0] as Record<string, (...values: unknown[]) => number>;
  const [file, result] = [library.allocate(8), library.allocate(16)];
  const named = (call: string, name: string, ...rest: number[]) =>
    library.withText(name, (text) => vfs[call](0, text, ...rest));
  const open = (name: string, flags: number) => named('open', name, file, flags, result);
  return { library, system, vfs, file, result, named, open };
}

it('opens and removes files as their flags say', () =>
  simulate(1, () => {
    const { library, vfs, file, result, named, open } = created();
    expect({
      missing: open('/a', READONLY),
      created: open('/a', CREATE),
      exclusive: open('/a', CREATE | EXCLUSIVE),
      existing: open('/a', READONLY),
      flags: library.readInt(result),
    }).toEqual({ missing: CANTOPEN, created: OK, exclusive: CANTOPEN, existing: OK, flags: READONLY });
    expect(vfs.write(file, result, 1, 0n)).toEqual(WRITE);
    expect(vfs.truncate(file, 0n)).toEqual(TRUNCATE);
    expect(vfs.close(file)).toEqual(OK);
    expect(vfs.read(file, result, 1, 0n)).toEqual(READ);
    expect(() => vfs.close(file)).toThrow('has not opened');
    open('/b', CREATE | DELETEONCLOSE);
    expect(['/a', '/a', '/b', '/'].map((name) => named('remove', name, 0))).toEqual([
      OK,
      DELETE_NOENT,
      DELETE_NOENT,
      DELETE,
    ]);
    expect({
      bufferTooSmall: named('fullPath', 'ab', 3, result),
      bufferFits: named('fullPath', 'ab', 4, result),
      path: library.text(result),
    }).toEqual({ bufferTooSmall: CANTOPEN, bufferFits: OK, path: '/ab' });
  }));

it('fills a short read with zeros, and reports a full disk', () =>
  simulate(1, () => {
    const { library, vfs, file, result, open } = created();
    open('/a', CREATE);
    library.bytes.write('abcd', result);
    expect({
      write: vfs.write(file, result, 3, 0n),
      fullRead: vfs.read(file, result, 3, 0n),
      shortRead: vfs.read(file, result, 3, 1n),
      content: library.text(result),
    }).toEqual({ write: OK, fullRead: OK, shortRead: SHORT_READ, content: 'bc' });
    vi.spyOn(Files.prototype, 'write').mockImplementation(() => {
      throw Object.assign(new Error('full'), { code: 'ENOSPC' });
    });
    expect(vfs.write(file, result, 1, 3n)).toBe(FULL);
  }));

it('syncs the folder only of a new journal, once, and of a removed file on request', () =>
  simulate(1, () => {
    const { vfs, file, named, open } = created();
    const sync = vi.spyOn(Files.prototype, 'syncNow');
    for (const [name, kind] of [
      ['/a', 0],
      ['/j', MAIN_JOURNAL],
      ['/j', MAIN_JOURNAL],
    ] as const) {
      open(name, CREATE | kind);
      vfs.sync(file);
      vfs.sync(file);
    }
    named('remove', '/a', 0);
    expect(sync.mock.calls.map(([path]) => path)).toEqual(['/a', '/a', '/j', '/', '/j', '/j', '/j']);
    named('remove', '/j', 1);
    expect(sync.mock.lastCall?.[0]).toBe('/');
  }));

it("has the machine's clock and random numbers, and takes a round trip to the disk for a lock", () =>
  simulate(1, () => {
    const { library, vfs, file, result, open } = created();
    const { kernel, files } = program();
    vfs.day(0, result);
    // This is the Julian day that begins at noon on 1 January 2026.
    expect(library.bytes.readDoubleLE(result)).toBeCloseTo(2_461_042, 3);
    const int = vi.spyOn(kernel.random, 'int').mockReturnValue(65);
    expect(vfs.random(0, 3, result + 8)).toBe(3);
    expect(library.text(result + 8)).toBe('AAA');
    int.mockRestore();
    open('/a', CREATE);
    vi.spyOn(files.disk, 'oneWayMicros').mockReturnValue(1000);
    const start = kernel.now;
    vfs.lock(file, 1);
    vfs.unlock(file, 0);
    expect(kernel.now - start).toBe(2000);
  }));

it('needs the defaults of a write-ahead log until the program sets synchronous', () =>
  simulate(1, () => {
    const { library, system, vfs, file, result, open } = created();
    open('/a', CREATE);
    expect(system.needsWalDefaults(0)).toBe(false);
    expect(system.needsWalDefaults(file)).toBe(false);
    expect(
      [0, 1].map((extend) => (vfs.mapIndex(file, 0, 8, extend, result), library.readInt(result) > 0)),
    ).toEqual([false, true]);
    const after = (operation: number, name: string, value: number) =>
      library.withText(name, (text) => {
        library.writeInt(result + 4, text);
        library.writeInt(result + 8, value);
        vfs.control(file, operation, result);
        return system.needsWalDefaults(file);
      });
    const PRAGMA = 14;
    expect({
      otherOperation: after(1, 'synchronous', 1),
      otherPragma: after(PRAGMA, 'other', 1),
      readsSetting: after(PRAGMA, 'synchronous', 0),
      changesSetting: after(PRAGMA, 'Synchronous', 1),
    }).toEqual({ otherOperation: true, otherPragma: true, readsSetting: true, changesSetting: false });
  }));
