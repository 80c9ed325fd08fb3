// Numeric fields use -1 for "no value", so that they remain small integers in memory, on disk and in messages.
// Each constant below names one meaning of that value. They are stored and sent, so they must stay -1.

/** A node id that refers to no node: the leader is unknown, or there is no transfer target. */
export const NO_NODE = -1;

/** The value of `Durable.vote` while the member has not voted in its current term. */
export const NO_VOTE = -1;

/** The timestamp of an event that has not happened yet. It is less than every real timestamp. */
export const NEVER = -1;

/** A heartbeat round number that is less than every real round: the peer has acknowledged none yet. */
export const NO_ROUND = -1;

/** A log index that is unknown, or the result of a log search that found no entry. */
export const NO_INDEX = -1;

/** The result of an array search that found no element, as returned by `Array.prototype.findIndex`. */
export const NOT_FOUND = -1;

/** The request id of an operation that the leader started itself, for which no response is sent. */
export const NO_REQUEST = -1;

/**
 * The placeholder for a client's request number (`tag`) in an operation that the leader started itself; see
 * {@link NO_REQUEST}.
 */
export const NO_TAG = -1;

/** The client id of a request that opens no session, or whose client did not identify itself. */
export const NO_CLIENT = -1;
