import { currentProgramOrNull } from '../../runtime/current.ts';
import { SimulatedDate } from './date.ts';
import { elapsed } from '../diagnostics/event-loop-load.ts';

/** The `File` class that programs see, whose default `lastModified` comes from the program's clock. */
export const SimulatedFile = new Proxy(File, {
  construct(real, given: unknown[], newTarget) {
    const [parts, name, options] = given;
    const isDated = (options as FilePropertyBag | null | undefined)?.lastModified !== undefined;
    const isValid = given.length >= 2 && typeof (options ?? {}) === 'object';
    if (isDated || !isValid) return Reflect.construct(real, given, newTarget) as object;
    const dated = Object.create(options ?? null, {
      lastModified: { value: SimulatedDate.now() },
    }) as object;
    return Reflect.construct(real, [parts, name, dated], newTarget) as object;
  },
});

interface FilePropertyBag {
  readonly lastModified?: number;
}

let isTimeStampPatched = false;

/**
 * Patches `Event.prototype.timeStamp`, for which Node uses the real clock. Inside a program, it returns the
 * simulated time at which it was first read.
 */
export function patchEventTimeStamp(): void {
  if (isTimeStampPatched) return;
  isTimeStampPatched = true;
  const descriptor = Object.getOwnPropertyDescriptor(Event.prototype, 'timeStamp') as { get: () => number };
  const times = new WeakMap<Event, number>();
  Object.defineProperty(Event.prototype, 'timeStamp', {
    get(this: Event): number {
      const real = Reflect.apply(descriptor.get, this, []);
      if (currentProgramOrNull() === null) return real;
      const time = times.get(this) ?? elapsed();
      times.set(this, time);
      return time;
    },
  });
}
