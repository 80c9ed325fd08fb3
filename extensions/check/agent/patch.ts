/** A function whose signature is passed through. */
export type AnyFunction = (...args: unknown[]) => unknown;

/** Replaces a method. The replacement gets the receiver, the arguments, and a function that calls the original. */
export function patch<Self>(
  target: object,
  name: string,
  replacement: (self: Self, args: unknown[], original: AnyFunction) => unknown,
): void {
  const own = Object.hasOwn(target, name) ? (Reflect.get(target, name) as AnyFunction) : undefined;
  // An inherited method is looked up at each call, because frameworks replace the prototypes of their objects.
  const original = (): AnyFunction =>
    own ?? (Reflect.get(Object.getPrototypeOf(target) as object, name) as AnyFunction);
  function patched(this: Self, ...args: unknown[]): unknown {
    return replacement(this, args, (...given) => original().apply(this, given));
  }
  // This keeps the name, and properties such as `util.promisify.custom`.
  Object.defineProperties(patched, {
    ...Object.getOwnPropertyDescriptors(original()),
    prototype: { value: undefined },
  });
  Object.defineProperty(target, name, {
    value: patched,
    writable: true,
    configurable: true,
    enumerable: true,
  });
}

/** The bytes in the arguments `(chunk, encoding)` of a stream's `write`, `end` or `push`. */
export function bytesOf([chunk, encoding]: readonly unknown[]): Buffer {
  if (typeof chunk === 'string')
    return Buffer.from(
      chunk,
      typeof encoding === 'string' && Buffer.isEncoding(encoding) ? encoding : 'utf8',
    );
  return ArrayBuffer.isView(chunk) ? Buffer.from(chunk as Uint8Array) : Buffer.alloc(0);
}
