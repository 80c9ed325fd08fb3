import type { ClusterData } from '../../../../../scenarios/properties/documented/observation.ts';

/** What the operator on a controller's machine reports, beside the controller's log. */
export type Sample =
  /** The bodies of `GET /controllers`, `/raft-checks` and `/members`, and whether the leader endpoint claims to lead. */
  | { readonly kind: 'responses'; readonly bodies: readonly string[]; readonly leads: boolean }
  /** The responses after a save or a line of the log are the same as before. */
  | { readonly kind: 'unchanged' }
  | { readonly kind: 'saving' }
  | { readonly kind: 'disk'; readonly data: ClusterData | null; readonly incarnation: number };
