import type { ImpureCall, Micros, SystemInput } from '../../sim/index.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import { withImpureCalls } from './impure-calls.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { attributeError } from './user-errors.ts';

/**
 * Generates the input of a user's system for a seed. With `quick`, it does not check the generator for clocks
 * and random numbers.
 *
 * @throws {CommandError} if the system's generator is faulty
 */
export function generatedInput(
  loaded: LoadedSystem,
  seed: number | string,
  chaos: Micros | undefined,
  quick: boolean,
): SystemInput {
  const generate = (): SystemInput => callUserCode(loaded, () => loaded.system.generate(seed, chaos));
  // The first call may run the processes to learn their timers. Their impure calls are not the generator's.
  const input = generate();
  if (quick) return input;
  const calls: ImpureCall[] = [];
  withImpureCalls(generate, (call) => calls.push(call));
  const [first] = calls;
  if (first === undefined) return input;
  const [place] = loaded.stackOf(first.at);
  const message = `generate calls ${first.name}: only the seed may determine what a run does. Use only the random source that it receives.`;
  throw new CommandError('nondeterminism', message, { position: place?.position ?? { file: loaded.path } });
}

/**
 * Yields the simpler inputs that a user's system proposes, lazily, because shrinking may end before the list
 * does.
 *
 * @throws {CommandError} if the system's `simplify` is faulty
 */
export function* simplerInputs(loaded: LoadedSystem, input: SystemInput): Generator<SystemInput> {
  const candidates = loaded.system.simplify(input)[Symbol.iterator]();
  for (;;) {
    const next = callUserCode(loaded, () => candidates.next());
    if (next.done === true) return;
    yield next.value;
  }
}

/**
 * Calls a function of the user's, and reports any error as an error of the system rather than of Lockstep.
 */
export function callUserCode<R>(loaded: LoadedSystem, action: () => R): R {
  try {
    return action();
  } catch (error) {
    const known = attributeError(loaded, error);
    if (known instanceof CommandError) throw known;
    throw new CommandError('system', messageOf(error), { position: { file: loaded.path }, cause: error });
  }
}
