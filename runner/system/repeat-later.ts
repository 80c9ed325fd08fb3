import { ConfigurationError } from '../../platform/programs/program-error.ts';
import { strictly, withFrozenEffects } from '../../sim/index.ts';
import type {
  DefinedSystem,
  ImpureCall,
  ProcessTypes,
  RunSpec,
  ImpureProcessError,
} from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { withImpureCalls } from './impure-calls.ts';
import type { RepeatedRun } from '../backend/simulation-backend.ts';
import { formatLocation } from '../host/stack-locations.ts';
import type { StackOf } from '../host/stack-locations.ts';
import { watchedRun } from '../run/run-world.ts';

/** Repeats a run with the real clock shifted, and reports the impure calls that it makes. */
export function repeatLater<T extends ProcessTypes>(spec: () => RunSpec<T>, stackOf: StackOf): RepeatedRun {
  const calls = new Map<string, ImpureCall>();
  const result = withImpureCalls(
    () => watchedRun(spec()),
    (call) => {
      if (!calls.has(call.name)) calls.set(call.name, call);
    },
  );
  const causes = [...calls.values()].map(({ name, remedy: hint, at }) => {
    const [place] = stackOf(at);
    const where = place === undefined ? '' : `${formatLocation(place.position)}: `;
    return `${where}${name} is called: only the seed may determine what a run does. ${hint}`;
  });
  return { result, causes: causes.length === 0 ? [OTHER_CAUSE] : causes };
}

const OTHER_CAUSE =
  'It reads no clock and draws no random number: a process keeps data outside its state, or a property outside its monitor.';

/**
 * Wraps a run so that an impure process ends it with an {@link ImpureProcessError}. A quick run notices only the mutation
 * of a value that has left its process. The processes of a system with its own form are Lockstep's, and need no such check.
 */
export function checkedRun<T extends ProcessTypes>(
  { form }: DefinedSystem,
  spec: RunSpec<T>,
  quick: boolean,
): RunSpec<T> {
  if (!quick) return strictly(spec, withImpureCalls);
  return form === undefined ? withFrozenEffects(spec) : spec;
}

/** Converts an {@link ImpureProcessError} to the command's error, with its source position. */
export function faultOf({ kind, message, cause }: ImpureProcessError, stackOf: StackOf): CommandError {
  if (cause instanceof ConfigurationError) return new CommandError('system', message, { cause });
  const [place] = stackOf(cause);
  return new CommandError(kind === 'call' ? 'nondeterminism' : 'system', message, {
    ...(place === undefined ? {} : { position: place.position }),
    cause,
  });
}
