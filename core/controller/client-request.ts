import type { RaftRequest, RaftResponse } from '../raft/index.ts';
import type { Replicated } from './replicated/replicated.ts';

/**
 * The cluster that has opened a session. Session ids are log indices, so another cluster may have given the same id
 * to another client. A leader refuses a command that names another cluster with `SESSION_EXPIRED`.
 */
interface SessionCluster {
  readonly cluster?: number;
}

/** A client's request that only the leader can serve. */
export type ClientRequest =
  | Extract<RaftRequest<Replicated>, { readonly kind: 'open-session' | 'read' }>
  | (Extract<RaftRequest<Replicated>, { readonly kind: 'command' }> & SessionCluster);

/** The response to a {@link ClientRequest}. */
export type ClientResponse =
  | Extract<RaftResponse<Replicated>, { readonly kind: 'result' | 'answer' | 'refused' }>
  | (Extract<RaftResponse<Replicated>, { readonly kind: 'session' }> & SessionCluster);
