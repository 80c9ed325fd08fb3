import type { GoFlag } from '../../go/compile/go-flags.ts';
import { CommandError } from '../../../../runner/host/command-error.ts';
import { isOn } from './go-flags.ts';
import { RUN_FLAGS } from './read-go-test.ts';
import type { GoTestCommand } from './read-go-test.ts';

/**
 * Applies the test flags of `GOFLAGS` that the command line does not set itself, and returns the notes that name each flag.
 * A replay's command is complete, so it takes none.
 *
 * @throws {CommandError} of kind `usage` for an invalid value
 */
export function withGoflags(
  given: GoTestCommand,
  flags: readonly GoFlag[],
): { readonly request: GoTestCommand; readonly notes: readonly string[] } {
  let request = given;
  const [applied, ignored]: [string[], string[]] = [[], []];
  for (const flag of flags) {
    if (given.givenFlags.includes(flag.name)) continue;
    const settings = given.failedWith === null ? settingsOf(flag) : null;
    request = { ...request, ...settings };
    (settings === null ? ignored : applied).push(flag.text);
  }
  const notes = [
    ...(applied.length === 0 ? [] : [`Using ${applied.join(' ')} from GOFLAGS.`]),
    ...(ignored.length === 0 ? [] : [`Ignoring ${ignored.join(' ')} in GOFLAGS.`]),
  ];
  return { request, notes };
}

/** Returns null for a flag that does not apply here. */
function settingsOf({ text, name, value }: GoFlag): Partial<GoTestCommand> | null {
  try {
    if (name === 'short') return { short: isOn(text, value) };
    if (name === 'failfast') return { failsFast: isOn(text, value) };
    const read = Object.hasOwn(RUN_FLAGS, name) ? RUN_FLAGS[name] : undefined;
    if (read === undefined) return null;
    if (value === undefined) throw new CommandError('usage', `${text} needs a value after =`);
    return read(value);
  } catch (error) {
    throw error instanceof CommandError ? error.withNote('That flag is in GOFLAGS.') : error;
  }
}
