import { abortError } from '../internal/abort-error.ts';
import { optionsOf } from './arguments.ts';

/** Validates and returns the option `signal` of the `stat` family, which ignores options that are no object. */
function signalOf(options: unknown): AbortSignal | undefined {
  return optionsOf({ signal: Reflect.get(Object(options), 'signal') as unknown }).signal;
}

/** Adds the option `signal` to the callback form of a function of the `stat` family. */
export function abortableCallback(call: (...given: unknown[]) => void): (...given: unknown[]) => void {
  return (...given) => {
    const [file, options, done] = given;
    const signal = signalOf(options);
    if (signal === undefined || typeof done !== 'function') return call(...given);
    const abort = (): void => void Reflect.apply(done, undefined, [abortError(signal)]);
    if (signal.aborted) return abort();
    call(file, options, (...results: unknown[]) => {
      signal.removeEventListener('abort', abort);
      if (!signal.aborted) Reflect.apply(done, undefined, results);
    });
    signal.addEventListener('abort', abort, { once: true });
  };
}

/** The same for the promise form. */
export function abortable<R>(options: unknown, call: () => Promise<R>): Promise<R> {
  if (Reflect.get(Object(options), 'signal') === undefined) return call();
  return new Promise((resolve, reject) => {
    const signal = signalOf(options) as AbortSignal;
    const abort = (): void => reject(abortError(signal));
    if (signal.aborted) return abort();
    signal.addEventListener('abort', abort, { once: true });
    void call()
      .then(resolve, reject)
      .finally(() => signal.removeEventListener('abort', abort));
  });
}
