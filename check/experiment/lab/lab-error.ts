/** The experiments cannot go on in this world, for a reason that lies with the system under test. */
export class LabError extends Error {
  /** Further lines, such as the service's last output. */
  readonly notes: readonly string[];

  constructor(message: string, notes: readonly string[] = []) {
    super(message);
    this.name = 'LabError';
    this.notes = notes;
  }
}
