let isPatched = false;

/**
 * Fills the uninitialized buffers of programs with zeros. Some drivers send such bytes as padding, and the real
 * memory would make their runs differ.
 */
export function zeroUnsafeBuffers(isInProgram: () => boolean): void {
  if (isPatched) return;
  isPatched = true;
  for (const name of ['allocUnsafe', 'allocUnsafeSlow'] as const) {
    const real = Buffer[name].bind(Buffer);
    // This is not an arrow function, because packages call it with `new`.
    const allocate: typeof real = function (size) {
      if (!isInProgram()) return real(size);
      // Small buffers still share Node's pool, and large ones take no memory until they are used.
      return size < Buffer.poolSize ? real(size).fill(0) : Buffer.alloc(size);
    };
    Buffer[name] = Object.defineProperty(allocate, 'name', { value: name });
  }
}
