import { running } from '../../runtime/current.ts';

/**
 * What a program has put into its global object can be read by name alone, as in Node. Other programs do not see it. `changed`: told
 * when it gives a name another value.
 */
export function withFreeNames(global: object, changed: (name: string, value: unknown) => void): object {
  const tell = (name: string | symbol): void => {
    if (typeof name === 'string') changed(name, Reflect.get(global, name, proxy));
  };
  const proxy: object = new Proxy(global, {
    defineProperty(target, name, descriptor) {
      if (typeof name === 'string' && !(name in globalThis)) makeFree(name);
      const isDone = Reflect.defineProperty(target, name, descriptor);
      tell(name);
      return isDone;
    },
    // A setter may take it.
    set(target, name, value, receiver) {
      const isDone = Reflect.set(target, name, value, receiver);
      tell(name);
      return isDone;
    },
    deleteProperty(target, name) {
      const isDone = Reflect.deleteProperty(target, name);
      tell(name);
      return isDone;
    },
  });
  for (const name of ['globalThis', 'global']) Reflect.set(global, name, proxy);
  return proxy;
}

/** Has this process look a name up in the program whose step it is. */
function makeFree(name: string): void {
  const own = (): object => running()?.scope['globalThis'] ?? {};
  Object.defineProperty(globalThis, name, {
    configurable: true,
    get: () => Reflect.get(own(), name) as unknown,
    set: (value: unknown) => Reflect.set(own(), name, value),
  });
}
