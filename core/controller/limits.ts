/** The max number of items in each bounded collection of a controller. */
export const LIMITS = {
  /** Joins, or operators' requests, that wait at one node for the leader's response. */
  forwardedRequests: 16,
  /** Requests that share one join. */
  joinRequesters: 16,
  /** Operators' requests that a leader serves at once. */
  activeOperations: 16,
  /** A leader's recent responses, for requests that arrive again. */
  cachedResponses: 64,
  /** Nodes other than seeds that discovery knows. */
  knownNodes: 64,
  /** Contacts in one response to a hello. */
  hints: 32,
  /** Nodes that gossip knows. */
  gossipEntries: 256,
  /** Recent gossip updates in one message. */
  recentUpdates: 6,
  /** Finished periods without a leader. */
  leaderlessEpisodes: 16,
  /** Audit records of status changes in the replicated state. Older ones are only counted. */
  auditRecords: 64,
} as const;

/** The part of a controller's settings that lowers its {@link LIMITS}. */
export interface LoweredLimits {
  /** A max for all bounded collections, so that a short run can fill them. */
  readonly maxItems?: number | undefined;
}

/** Returns the max number of items in a collection. */
export function limitOf(collection: keyof typeof LIMITS, { maxItems = Infinity }: LoweredLimits): number {
  return Math.min(LIMITS[collection], maxItems);
}
