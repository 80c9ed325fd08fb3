/** An error response of the payment API. */
export class ApiError extends Error {
  readonly status: number;
  /** The fields of `error` besides its message. */
  readonly details: object;

  constructor(status: number, message: string, details: object) {
    super(message);
    this.status = status;
    this.details = details;
  }
}

/** Creates an `invalid_request_error`. `param` names the invalid parameter. */
export function invalidRequestError(code: string, message: string, param?: string, status = 400): ApiError {
  return new ApiError(status, message, { type: 'invalid_request_error', code, param });
}

/**
 * Returns the object with the given id.
 *
 * @throws {ApiError} if there is none: 404 if the id came from the path, and 400 if it came from the
 *   parameter `param`
 */
export function find<T extends { readonly id: string }>(
  all: readonly T[],
  id: string | null | undefined,
  param?: string,
): T {
  const found = all.find((each) => each.id === id);
  if (found !== undefined) return found;
  const status = param === undefined ? 404 : 400;
  throw invalidRequestError('resource_missing', `There is no such object: ${String(id)}`, param, status);
}
