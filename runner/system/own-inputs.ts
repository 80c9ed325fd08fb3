import type { ImpureCall, Micros, SystemInput } from '../../sim/index.ts';
import { CommandError, messageOf } from '../host/command-error.ts';
import { withImpureCalls } from './impure-calls.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { blame } from './blame.ts';

/**
 * What a seed generates for a user's system. `quick`: without looking for clocks and random numbers in its own generator.
 *
 * @throws {CommandError} if its own generator is wrong
 */
export function generatedInput(
  loaded: LoadedSystem,
  seed: number | string,
  chaos: Micros | undefined,
  quick: boolean,
): SystemInput {
  const generate = (): SystemInput => ofUser(loaded, () => loaded.system.generate(seed, chaos));
  if (quick) return generate();
  const calls: ImpureCall[] = [];
  const input = withImpureCalls(generate, (call) => calls.push(call));
  const [first] = calls;
  if (first === undefined) return input;
  const [place] = loaded.stackOf(first.at);
  const message = `generate calls ${first.name}: only the seed may determine what a run does. Use only the random source that it receives.`;
  throw new CommandError('nondeterminism', message, { position: place?.position ?? { file: loaded.path } });
}

/**
 * What a user's system proposes instead of an input, one by one: the search may end before the list does.
 *
 * @throws {CommandError} if that is wrong
 */
export function* simplerInputs(loaded: LoadedSystem, input: SystemInput): Generator<SystemInput> {
  const candidates = loaded.system.simplify(input)[Symbol.iterator]();
  for (;;) {
    const next = ofUser(loaded, () => candidates.next());
    if (next.done === true) return;
    yield next.value;
  }
}

/** Carries out a function of the user's: whatever is wrong with it is no fault in Lockstep. */
export function ofUser<R>(loaded: LoadedSystem, action: () => R): R {
  try {
    return action();
  } catch (error) {
    const known = blame(loaded, error);
    if (known instanceof CommandError) throw known;
    throw new CommandError('system', messageOf(error), { position: { file: loaded.path }, cause: error });
  }
}
