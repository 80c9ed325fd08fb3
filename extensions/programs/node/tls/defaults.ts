import tls from 'node:tls';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

type Name = 'DEFAULT_CIPHERS' | 'DEFAULT_ECDH_CURVE' | 'DEFAULT_MAX_VERSION' | 'DEFAULT_MIN_VERSION';

/** The TLS defaults, which a program can change as properties of `node:tls`. */
export type Defaults = Record<Name, unknown>;

const defaultsByProgram = new WeakMap<RunningProgram, Defaults>();

/** Returns the current program's TLS defaults. */
export function defaults(): Defaults {
  const own = program();
  const before = defaultsByProgram.get(own);
  if (before !== undefined) return before;
  const { DEFAULT_CIPHERS, DEFAULT_ECDH_CURVE, DEFAULT_MAX_VERSION, DEFAULT_MIN_VERSION } = tls;
  const first = { DEFAULT_CIPHERS, DEFAULT_ECDH_CURVE, DEFAULT_MAX_VERSION, DEFAULT_MIN_VERSION };
  defaultsByProgram.set(own, first);
  return first;
}

/** Accessors for the defaults, as properties of the module. */
export const defaultProperties: object = Object.defineProperties(
  {},
  Object.fromEntries(
    (['DEFAULT_CIPHERS', 'DEFAULT_ECDH_CURVE', 'DEFAULT_MAX_VERSION', 'DEFAULT_MIN_VERSION'] as const).map(
      (name) => [
        name,
        {
          get: () => defaults()[name],
          set(value: unknown) {
            defaults()[name] = value;
          },
          configurable: true,
          enumerable: true,
        },
      ],
    ),
  ),
);
