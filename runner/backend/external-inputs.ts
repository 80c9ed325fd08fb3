import { CommandError } from '../host/command-error.ts';
import type { ExternalInputs } from '../../platform/external-inputs.ts';

/** Returns the name of an input that both sets contain with different values, or null if there is none. */
export function differingInput(one: ExternalInputs, other: ExternalInputs): string | null {
  return Object.keys(one).find((name) => name in other && one[name] !== other[name]) ?? null;
}

/**
 * Returns the name of an input that has another value on this machine than it had in runs that were made elsewhere or
 * earlier, or null if there is none.
 */
export function changedInput(
  ofRuns: ExternalInputs,
  here: { currentInputs(names: readonly string[]): ExternalInputs },
): string | null {
  return differingInput(ofRuns, here.currentInputs(Object.keys(ofRuns)));
}

/**
 * Collects the external inputs of a campaign's runs, and checks that they agree. Otherwise the runs would
 * belong to different systems.
 */
export class InputCollector {
  private readonly system: string;
  private found: ExternalInputs;

  /** `system` is the name or path that the user gave, for error messages. */
  constructor(system: string, found: ExternalInputs = {}) {
    this.system = system;
    this.found = found;
  }

  get all(): ExternalInputs {
    return this.found;
  }

  /**
   * Adds the inputs of one run.
   *
   * @throws {CommandError} of kind `scenario` if an input differs from its value in an earlier run
   */
  add(inputs: ExternalInputs | undefined): void {
    if (inputs === undefined) return;
    const name = differingInput(this.found, inputs);
    if (name !== null)
      throw new CommandError('scenario', `${name}, which ${this.system} reads, differed between runs`, {
        notes: ['Use the same value on all machines for the whole campaign.'],
      });
    this.found = { ...this.found, ...inputs };
  }
}
