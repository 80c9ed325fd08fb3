/**
 * The error for a request parameter that would change the real API's result, but that the mock does not
 * implement. It ends the run, because a program could swallow an error response, and the run would pass
 * without testing anything.
 */
export class NotSimulated extends Error {
  /** The parameter's name, as it must be listed in `ignoreParameters`. */
  readonly parameter: string;

  constructor(parameter: string, value?: string) {
    super(value === undefined ? parameter : `${parameter}: ${value}`);
    this.parameter = parameter;
  }
}

/** Thrown for an operation that such a mock lacks. The real API may have it, so an error response would blame the program. */
export class UnknownOperation extends Error {}

/** Thrown for a request whose response a mock cannot know. The message follows the request in a sentence. */
export class UnknownResponse extends Error {}

/** Options of the mocks of particular APIs. */
export interface IgnoreOptions {
  /** Parameters that the mock does not implement, and that it accepts without effect instead of ending the run. Default: none. */
  readonly ignoreParameters?: readonly string[];
}

/** Throws {@link NotSimulated}, unless the user has asked to ignore the parameter. */
export type RefuseParameter = (parameter: string, value?: string) => void;

/**
 * Returns the function that rejects unimplemented parameters, except for the `ignored` ones.
 *
 * @throws {TypeError} if `ignored` is not a list of names
 */
export function parameterRefusal(caller: string, ignored: unknown = []): RefuseParameter {
  if (!Array.isArray(ignored) || ignored.some((name) => typeof name !== 'string'))
    throw new TypeError(`${caller}: ignoreParameters must be a list of names`);
  return (parameter, value) => {
    if (!ignored.includes(parameter)) throw new NotSimulated(parameter, value);
  };
}
