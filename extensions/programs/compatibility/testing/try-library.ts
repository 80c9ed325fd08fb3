import { runSystem } from 'lockstep';
import { exchangeSystem } from './exchange-system.ts';

/**
 * Runs a library's server and client twice with the same seed. Returns the reason why the library does not
 * work, or null if it does. `file` follows the conventions of `libraries/exchange.mjs`.
 */
export async function tryLibrary(file: string): Promise<string | null> {
  const system = exchangeSystem(file);
  try {
    const [first, second] = [await runSystem(system, 1), await runSystem(system, 1)];
    if (first.violation !== null) return first.violation.message;
    const isSame = first.hash === second.hash && first.outcomeHash === second.outcomeHash;
    return isSame ? null : 'the second run differs from the first';
  } catch (error) {
    return (error as Error).message;
  }
}
