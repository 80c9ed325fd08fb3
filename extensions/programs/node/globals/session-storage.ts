/** Creates a program's `sessionStorage`, whose items are also its properties. */
export function createSessionStorage(): object {
  const items = new Map<string, string>();
  const methods = {
    get length(): number {
      return items.size;
    },
    clear: (): void => items.clear(),
    getItem: (key: unknown): string | null => items.get(String(key)) ?? null,
    key: (at: number): string | null => [...items.keys()][at] ?? null,
    removeItem: (key: unknown): void => void items.delete(String(key)),
    setItem: (key: unknown, value: unknown): void => void items.set(String(key), String(value)),
  };
  const { prototype = null } = Object(Reflect.get(globalThis, 'Storage')) as { readonly prototype?: object };
  return new Proxy(Object.create(Object.setPrototypeOf(methods, prototype) as object) as object, {
    get: (target, key) => (key in target ? (Reflect.get(target, key) as unknown) : items.get(key as string)),
    set(_target, key, value) {
      methods.setItem(key, value);
      return true;
    },
    has: (target, key) => key in target || items.has(key as string),
    deleteProperty(_target, key) {
      methods.removeItem(key);
      return true;
    },
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor: (_target, key) =>
      items.has(key as string)
        ? { value: items.get(key as string), writable: true, enumerable: true, configurable: true }
        : undefined,
  });
}
