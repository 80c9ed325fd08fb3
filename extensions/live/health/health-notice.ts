import type { Report, ReportRequest } from '../machines/outcomes/earlier-releases/reports.ts';

/** A message about a node's disk, which nodes exchange beside those of their processes. Unknown kinds are ignored. */
export type HealthNotice =
  | ReportRequest
  | Report
  /** A follower tells its leader that it cannot apply commands now, and so must not lead. */
  | { readonly kind: 'suspended' }
  /** The leader has proof that this incarnation of the receiver lacks entries that it has acknowledged. */
  | { readonly kind: 'lost-entries'; readonly incarnation: number }
  /** The leader's saves are slow. Each receiver whose own are fast responds with `fast-saves`. */
  | { readonly kind: 'slow-saves' }
  | { readonly kind: 'fast-saves' };
