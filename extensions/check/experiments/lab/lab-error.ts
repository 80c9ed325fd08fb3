/**
 * An error of the system under test that prevents further experiments, such as a service that does not start.
 */
export class LabError extends Error {
  /** Further lines, such as the service's last output. */
  readonly notes: readonly string[];

  constructor(message: string, notes: readonly string[] = []) {
    super(message);
    this.name = 'LabError';
    this.notes = notes;
  }
}

/** An experiment whose outcome cannot be judged. The lab has recovered from it, so others may follow. */
export class InconclusiveExperiment extends LabError {}
