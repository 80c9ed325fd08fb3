/** The HTTP error for an invalid request. */
export interface BadRequest {
  readonly status: 400 | 404 | 405;
  readonly code: string;
  readonly message: string;
}
