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

/** An `invalid_request_error`. `param`: the parameter at fault. */
export function invalidRequestError(code: string, message: string, param?: string, status = 400): ApiError {
  return new ApiError(status, message, { type: 'invalid_request_error', code, param });
}

/** The object with an id. A missing one is 404 if the path names it, and 400 if the parameter `param` does. */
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
