/** The number of Raft's timers. They come first among a controller's timers, so that they keep their ids. */
const RAFT_TIMERS = 4;

/** The id of the timer that sends the next status heartbeats. */
export const BEAT = RAFT_TIMERS;
/** The id of the timer that fires when a peer's liveness timeout may have expired. */
export const EXPIRY = RAFT_TIMERS + 1;
/** The id of the timer that runs the periodic repair task. */
export const REPAIR = RAFT_TIMERS + 2;
/**
 * The id of the timer that fires when a leaderless episode reaches a threshold, or a leader becomes stable.
 */
export const LEADERLESS = RAFT_TIMERS + 3;

/**
 * The id of discovery's timer. Each of the other membership components has one timer too, with the ids that
 * follow.
 */
export const DISCOVERY = RAFT_TIMERS + 4;
export const FOUNDING = RAFT_TIMERS + 5;
export const GOSSIP = RAFT_TIMERS + 6;
export const JOINING = RAFT_TIMERS + 7;
export const OPERATING = RAFT_TIMERS + 8;
export const EVICTION = RAFT_TIMERS + 9;
export const PREFERENCE = RAFT_TIMERS + 10;

/** The id of the timer that fires when a client's forwarded request may have timed out. */
export const FORWARDING = RAFT_TIMERS + 11;

/** The names of the controller's own timers, in the order of their ids. */
export const CONTROLLER_TIMERS: readonly string[] = [
  'beat',
  'expiry',
  'repair',
  'leaderless',
  'discovery',
  'founding',
  'gossip',
  'joining',
  'operating',
  'eviction',
  'preference',
  'forwarding',
];
