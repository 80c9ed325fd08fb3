import type { ControllerRequest } from '../../../core/controller/index.ts';

/** The kinds of {@link Query}. */
export const QUERY_KINDS = ['http', 'list-controllers', 'list-members'] as const;

/** A request that a controller answers at once from its own state, and that changes nothing. */
export type Query = Extract<ControllerRequest, { readonly kind: (typeof QUERY_KINDS)[number] }>;

/** Whether a request is a {@link Query}. */
export function isQuery(request: { readonly kind: string }): request is Query {
  return QUERY_KINDS.some((kind) => kind === request.kind);
}
