/** Why a state file cannot be used, with what to do. */
export class StateFileError extends Error {
  readonly advice: string;

  constructor(message: string, advice: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'StateFileError';
    this.advice = advice;
  }
}

/** A state file has lost some of its content. */
export class DamagedStateFile extends StateFileError {}
