import { CommandError } from '../host/command-error.ts';

/**
 * What the code of a user's system has read besides its own modules: a digest for each environment variable and file, by what
 * people call it, such as `the variable LIMIT`.
 */
export type ExternalInputs = Readonly<Record<string, string>>;

/** What both have read and found different; null: nothing. */
export function differingInput(one: ExternalInputs, other: ExternalInputs): string | null {
  return Object.keys(one).find((name) => name in other && one[name] !== other[name]) ?? null;
}

/** Gathers what the runs of a campaign have read: all must have found the same, or they are runs of different systems. */
export class GatheredInputs {
  private readonly system: string;
  private found: ExternalInputs;

  /** `system`: what the user has named to be run. */
  constructor(system: string, found: ExternalInputs = {}) {
    this.system = system;
    this.found = found;
  }

  get all(): ExternalInputs {
    return this.found;
  }

  /** @throws {CommandError} of kind `scenario` if something is not what it was in an earlier run */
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
