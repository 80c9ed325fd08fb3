import type { NodeId } from '../../process/process.ts';
import type { Configuration } from './configuration.ts';
import type { Term } from './log.ts';
import type { LogIndex } from './log-index.ts';

/** An event that a member reports about itself, such as a role change or a compaction. */
export type RaftNote =
  /** The member has started a pre-vote. `term` is the term that it would campaign in. */
  | { readonly kind: 'pre-candidate'; readonly term: Term }
  | { readonly kind: 'candidate'; readonly term: Term; readonly transfer: boolean }
  | { readonly kind: 'leadership-gained'; readonly term: Term }
  | {
      readonly kind: 'leadership-lost';
      readonly term: Term;
      readonly reason: 'higher-term' | 'check-quorum' | 'transfer-failed';
    }
  /** The member's view of the leader has changed. `leader` is -1 if it no longer knows one. */
  | { readonly kind: 'leader-known'; readonly term: Term; readonly leader: NodeId }
  | { readonly kind: 'configuration'; readonly configuration: Configuration; readonly committed: boolean }
  | { readonly kind: 'truncated'; readonly from: LogIndex }
  | { readonly kind: 'compacted'; readonly index: LogIndex }
  | { readonly kind: 'snapshot-installed'; readonly index: LogIndex; readonly from: NodeId }
  | { readonly kind: 'transfer-started'; readonly term: Term; readonly target: NodeId }
  | { readonly kind: 'removed'; readonly index: LogIndex };
