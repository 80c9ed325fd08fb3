import { expect, it, vi } from 'vitest';
import { FileLocks, LOCK, SharedIndex } from './file-locks.ts';

/** A connection of a program of its own, with a small memory. */
function connection() {
  let next = 0;
  const library = {
    bytes: Buffer.alloc(64),
    allocate: (size: number) => (next += size),
    calls: { free: vi.fn() },
  };
  return { program: { hasTerminated: false }, library };
}

const isGranted = (blockers: readonly unknown[]): boolean => blockers.length === 0;

it('lets one writer wait for the readers, and keeps new readers out meanwhile', () => {
  const [locks, writer, reader, late] = [new FileLocks(), connection(), connection(), connection()];
  expect({
    shared: isGranted(locks.lock(writer, LOCK.shared)),
    isReservedBefore: locks.isReserved,
    reserved: isGranted(locks.lock(writer, LOCK.reserved)),
    isReservedAfter: locks.isReserved,
  }).toEqual({ shared: true, isReservedBefore: false, reserved: true, isReservedAfter: true });
  expect(isGranted(locks.lock(reader, LOCK.shared))).toBe(true);
  expect(isGranted(locks.lock(reader, LOCK.reserved))).toBe(false);
  expect(isGranted(locks.lock(writer, LOCK.exclusive))).toBe(false);
  expect(isGranted(locks.lock(late, LOCK.shared))).toBe(false);
  expect(isGranted(locks.lock(reader, LOCK.shared))).toBe(true);
  reader.program.hasTerminated = true;
  expect(isGranted(locks.lock(writer, LOCK.exclusive))).toBe(true);
  locks.unlock(writer, LOCK.shared);
  expect(
    [LOCK.shared, LOCK.reserved, LOCK.exclusive].map((level) => isGranted(locks.lock(late, level))),
  ).toEqual([true, true, false]);
  locks.unlock(writer, LOCK.none);
  expect(isGranted(locks.lock(late, LOCK.exclusive))).toBe(true);
});

it('locks ranges of the slots of a WAL index', () => {
  // The flags of xShmLock.
  const [UNLOCK, READ, WRITE] = [1 | 8, 2 | 4, 2 | 8];
  const [index, a, b] = [new SharedIndex(), connection(), connection()];
  expect({
    firstReader: isGranted(index.lock(a, 1, 1, READ)),
    secondReader: isGranted(index.lock(b, 1, 1, READ)),
    writerOnReadSlot: isGranted(index.lock(b, 0, 2, WRITE)),
    writerOnFreeSlot: isGranted(index.lock(b, 0, 1, WRITE)),
  }).toEqual({ firstReader: true, secondReader: true, writerOnReadSlot: false, writerOnFreeSlot: true });
  expect({
    unlock: isGranted(index.lock(a, 0, 2, UNLOCK)),
    readerOnWrittenSlot: isGranted(index.lock(a, 0, 1, READ)),
    writerAfterUnlock: isGranted(index.lock(b, 0, 2, WRITE)),
  }).toEqual({ unlock: true, readerOnWrittenSlot: false, writerAfterUnlock: true });
  b.program.hasTerminated = true;
  expect(isGranted(index.lock(a, 0, 2, WRITE))).toBe(true);
});

it('shares a WAL index among programs until its last user is gone', () => {
  const [index, a, b, c] = [new SharedIndex(), connection(), connection(), connection()];
  expect(index.map(a, 0, 4, false)).toBe(0);
  const inA = index.map(a, 1, 4, true);
  a.library.bytes.write('once', inA);
  const inB = index.map(b, 1, 4, false);
  expect(b.library.bytes.toString('utf8', inB, inB + 4)).toBe('once');
  b.library.bytes.write('more', inB);
  index.unmap(b);
  expect(a.library.bytes.toString('utf8', inA, inA + 4)).toBe('more');
  expect(b.library.calls.free).toHaveBeenCalledTimes(2);
  a.program.hasTerminated = true;
  expect(index.map(c, 0, 4, false)).toBe(0);
});

it('does not raise a lock by unlocking, and ignores its own locks and those of terminated readers', () => {
  const [locks, index, a, b] = [new FileLocks(), new SharedIndex(), connection(), connection()];
  locks.unlock(a, LOCK.shared);
  expect(isGranted(locks.lock(b, LOCK.exclusive))).toBe(true);
  expect(isGranted(locks.lock(b, LOCK.shared))).toBe(true);
  expect(locks.isReserved).toBe(true);
  const [READ, WRITE] = [2 | 4, 2 | 8];
  expect({
    firstReader: isGranted(index.lock(a, 0, 1, READ)),
    secondReader: isGranted(index.lock(b, 0, 1, READ)),
    writerBesideReader: isGranted(index.lock(b, 0, 1, WRITE)),
  }).toEqual({ firstReader: true, secondReader: true, writerBesideReader: false });
  a.program.hasTerminated = true;
  expect({
    afterReaderTerminated: isGranted(index.lock(b, 0, 1, WRITE)),
    besideOwnLock: isGranted(index.lock(b, 0, 1, WRITE)),
  }).toEqual({ afterReaderTerminated: true, besideOwnLock: true });
});

it("keeps a program's copy of a WAL index while another of its connections uses it", () => {
  const [index, a] = [new SharedIndex(), connection()];
  const second = { ...a };
  const [at] = [a, second, connection()].map((each) => index.map(each, 0, 4, true));
  index.unmap(a);
  expect(index.map(second, 0, 4, false)).toEqual(at);
  expect(a.library.calls.free).not.toHaveBeenCalled();
});
