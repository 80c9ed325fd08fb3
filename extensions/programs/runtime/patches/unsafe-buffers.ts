let isPatched = false;

/** What an uninitialized buffer contains. Zeros would hide that a program has not written a byte. */
const GARBAGE = 0xa5;

/** From this size on, `malloc` maps fresh pages, which have zeros, and take no memory until they are used. */
const MAPPED_BYTES = 128 * 1024;

/**
 * Gives the uninitialized buffers of programs a fixed content. Some drivers send such bytes as padding, and the real
 * memory would make their runs differ.
 */
export function fillUnsafeBuffers(isInProgram: () => boolean): void {
  if (isPatched) return;
  isPatched = true;
  for (const name of ['allocUnsafe', 'allocUnsafeSlow'] as const) {
    const real = Buffer[name].bind(Buffer);
    // This is not an arrow function, because packages call it with `new`.
    const allocate: typeof real = function (size) {
      if (!isInProgram()) return real(size);
      return size < MAPPED_BYTES ? real(size).fill(GARBAGE) : Buffer.alloc(size);
    };
    Buffer[name] = Object.defineProperty(allocate, 'name', { value: name });
  }
}
