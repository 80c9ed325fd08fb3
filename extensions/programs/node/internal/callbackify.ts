import { expectFunction } from './argument-errors.ts';
import { afterTurn } from '../timers/timers.ts';

/** Whether an error comes from the operation, rather than from argument validation. */
const isOperationError = (error: unknown): boolean =>
  !(error instanceof TypeError && !('code' in error)) &&
  /^(?!ERR_)|^ERR_(?:OSSL|SSL|CRYPTO_OPERATION_FAILED|BUFFER_TOO_LARGE)/.test(
    String((error as NodeJS.ErrnoException).code),
  );

/** Node's async resource type for each function. */
const RESOURCE_TYPES: Readonly<Record<string, string>> = {
  checkPrime: 'CHECKPRIMEREQUEST',
  generateKey: 'KEYGENREQUEST',
  generateKeyPair: 'KEYPAIRGENREQUEST',
  generatePrime: 'RANDOMPRIMEREQUEST',
  hkdf: 'DERIVEBITSREQUEST',
  pbkdf2: 'PBKDF2REQUEST',
  randomBytes: 'RANDOMBYTESREQUEST',
  scrypt: 'SCRYPTREQUEST',
  signOneShot: 'SIGNREQUEST',
  verifyOneShot: 'SIGNREQUEST',
};

const resourceTypeOf = (real: unknown): string =>
  RESOURCE_TYPES[(real as { readonly name: string }).name] ?? 'ZLIB';

type Call = (...given: unknown[]) => unknown;

/**
 * The callback form of a synchronous function. Node runs such work in the thread pool, in a nondeterministic order;
 * this runs it at once and calls back in the next event loop iteration. `real` is Node's version, used to throw when
 * the callback is missing. `resultsOf` returns the callback's arguments after `noError`.
 */
export function callbackify<R>(
  work: (...values: never[]) => R,
  real: unknown = expectFunction.bind(undefined, 'callback', undefined),
  resultsOf: (result: R) => readonly unknown[] = (result) => [result],
  noError: { readonly is: null | undefined } = { is: null },
): (...given: unknown[]) => void {
  return (...given) => {
    if (!given.some((value) => typeof value === 'function')) (real as Call)(...given);
    const done = typeof given.at(-1) === 'function' ? given.pop() : undefined;
    expectFunction('callback', done);
    let outcome: readonly unknown[];
    try {
      outcome = [noError.is, ...resultsOf(Reflect.apply(work, undefined, given) as R)];
    } catch (error) {
      if (!isOperationError(error)) throw error;
      outcome = [error];
    }
    afterTurn(resourceTypeOf(real), () => done(...outcome));
  };
}
