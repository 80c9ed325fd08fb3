import { currentProgramOrNull } from '../../runtime/current.ts';
import { SimulatedDate } from './date.ts';
import { elapsed } from '../diagnostics/event-loop-load.ts';

/** `File`, which is dated by the program's clock. */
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

/** Node stamps each event with the real time. A program instead gets the simulated time of its first read. */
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
