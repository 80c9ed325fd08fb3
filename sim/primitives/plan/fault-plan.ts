import type { Micros } from '../clock/micros.ts';
import type { AwaitedState } from './awaited-state.ts';

/**
 * A node in a plan: its name, or a symbol such as `@leader`, which {@link System.resolve} resolves when the fault is
 * injected.
 */
export type NodeRef = string;

/** A directed link in a plan. */
export interface LinkRef {
  readonly from: NodeRef;
  readonly to: NodeRef;
}

/** One of the two versions of a node. A run starts with `old`. */
export type Version = 'old' | 'next';

/** An inclusive range of durations in microseconds. */
export type MicrosRange = readonly [min: Micros, max: Micros];

/**
 * The event for which a crash or isolation waits, instead of being injected at its planned time.
 *
 * - `save`: the node starts its n-th save from now; a crash loses that save and all later effects. With `of`:
 *   right after its program's n-th change to a file, even between two synchronous calls.
 * - `saved`: the n-th save from now becomes durable, before later effects take place.
 * - `send`: right after the n-th send of a message of that kind (default: any kind). An isolation also loses
 *   that message. With `phase`: when a database session that the node serves or uses is in that phase for the
 *   n-th time. With `statement`, only statements that begin with that text count, whatever their values.
 */
export type FaultTrigger =
  | { readonly on: 'save'; readonly n: number; readonly of?: 'change' }
  | { readonly on: 'saved'; readonly n: number }
  | {
      readonly on: 'send';
      readonly n: number;
      readonly message?: string;
      readonly phase?: SessionPhase;
      readonly statement?: string;
    };

/**
 * A moment in a database session. `connect`: the login arrives. `begin`, `commit`: that statement arrives. `statement`:
 * any statement arrives. `transaction`: the server has responded within a transaction, and waits for the client.
 */
export type SessionPhase = 'connect' | 'begin' | 'transaction' | 'commit' | 'statement';

/** All phases of a database session. */
export const SESSION_PHASES = ['connect', 'begin', 'transaction', 'commit', 'statement'] as const;

/**
 * A fault, or its repair. Durations are in microseconds, and rates are fractions from 0 to 1. A fault ends after `for`;
 * without `for`, it lasts until it is healed.
 */
export type Fault =
  /** Cuts a member off from all other members, in both directions. With `clients`, also from clients and services. */
  | {
      readonly kind: 'isolate';
      readonly node: NodeRef;
      readonly clients?: boolean;
      /**
       * Limits the fault, for a program. `connection`: one of its TCP connections is reset. `session`: a database
       * terminates one session. `dns`: its name lookups fail with `EAI_AGAIN`.
       */
      readonly only?: 'connection' | 'session' | 'dns';
      readonly when?: FaultTrigger;
      readonly for?: Micros;
    }
  /**
   * Cuts all links between the groups; unlisted nodes keep theirs. With `oneWay`, the first group can still send to the
   * others, but receives nothing.
   */
  | {
      readonly kind: 'partition';
      readonly groups: readonly (readonly NodeRef[])[];
      readonly oneWay?: boolean;
      readonly for?: Micros;
    }
  | { readonly kind: 'cut'; readonly link: LinkRef; readonly for?: Micros }
  /** Repeatedly cuts a link, or all links of a node, for `down`, and restores it for `up`. */
  | {
      readonly kind: 'flap';
      readonly target: NodeRef | LinkRef;
      readonly up: Micros;
      readonly down: Micros;
      readonly for?: Micros;
    }
  /**
   * Ends the network faults of a node or a link. `all` ends all of them, and also resumes paused nodes, restarts
   * crashed ones, and ends disk faults and drift.
   */
  | { readonly kind: 'heal'; readonly target: 'all' | NodeRef | LinkRef }
  | {
      readonly kind: 'slow';
      readonly target: NodeRef | LinkRef;
      readonly latency: MicrosRange;
      readonly for?: Micros;
    }
  | {
      readonly kind: 'lossy';
      readonly target: NodeRef | LinkRef;
      readonly loss: number;
      readonly for?: Micros;
    }
  | {
      readonly kind: 'duplicate';
      readonly target: NodeRef | LinkRef;
      readonly rate: number;
      readonly for?: Micros;
    }
  /**
   * Delivers to a node a late copy of the first message of each kind that each other member has sent to it. With
   * `messages: 'last'`, it copies the last ones before either of the two went down.
   */
  | { readonly kind: 'redeliver'; readonly node: NodeRef; readonly messages?: 'first' | 'last' }
  /** Holds back all messages on the link, then delivers them in order. */
  | { readonly kind: 'clog'; readonly link: LinkRef; readonly for: Micros }
  /**
   * Drops all further packets of one TCP connection of a program, while others work. With `connection: 'next'`, that is
   * the next one that it opens.
   */
  | { readonly kind: 'blackhole'; readonly node: NodeRef; readonly connection?: 'open' | 'next' }
  /** Makes a client give up its newest open HTTP request of the plan, and close that connection. */
  | { readonly kind: 'abandon'; readonly node: NodeRef }
  /** Holds back the connection on which a server has last sent a result to this program, while its others work. */
  | { readonly kind: 'holdResponse'; readonly node: NodeRef; readonly for: Micros }
  /** Resets that connection. */
  | { readonly kind: 'loseResponse'; readonly node: NodeRef }
  /**
   * A power loss: volatile state and unsynced saves are lost. The node restarts after `for`, or else with `restart` or
   * `heal: all`. With `signal`, only the process ends, and its host refuses connections. A program restarts by itself
   * whatever `for` says, unless it `stays` down as after a power loss.
   */
  | {
      readonly kind: 'crash';
      readonly node: NodeRef;
      readonly signal?: 'SIGTERM' | 'SIGKILL';
      readonly stays?: 'down';
      readonly when?: FaultTrigger;
      readonly for?: Micros;
    }
  /**
   * Starts a node that is down. With `version`, it is an upgrade or downgrade: at its turn in the deployment, the node
   * stops, and starts that version on the same disk.
   */
  | { readonly kind: 'restart'; readonly node: NodeRef; readonly version?: Version }
  /** Powers on a node that has never run, or restarts one that is down. */
  | { readonly kind: 'start'; readonly node: NodeRef }
  /**
   * Stalls the node; its inputs queue up. Its clock keeps running, unless `clock` stops it as in a suspended virtual
   * machine, whose timers resume with their remaining time. With `when`, it begins as a Node program reads the clock
   * again within one callback, for the n-th time from now, and no `heal` ends it early.
   */
  | {
      readonly kind: 'pause';
      readonly node: NodeRef;
      readonly for: Micros;
      readonly clock?: 'stopped';
      readonly when?: { readonly on: 'clock'; readonly n: number };
    }
  /** From now on the node's clock runs `ppm` parts per million too fast (or too slow, if negative). */
  | { readonly kind: 'drift'; readonly node: NodeRef; readonly ppm: number }
  | {
      readonly kind: 'diskSlow';
      readonly node: NodeRef;
      readonly latency: MicrosRange;
      readonly for?: Micros;
    }
  /** Saves fail: the first one crashes the node, which cannot recover until the fault ends. */
  | { readonly kind: 'diskFull'; readonly node: NodeRef; readonly for?: Micros }
  /** A program's sync of a file fails with `EIO`, and the file's unsynced data is lost. The next sync succeeds. */
  | { readonly kind: 'syncError'; readonly node: NodeRef; readonly for?: Micros }
  /** Crashes the node, empties its disk, and restarts it after `for`. */
  | { readonly kind: 'diskWipe'; readonly node: NodeRef; readonly for: Micros }
  /** Crashes the node, corrupts its disk, and restarts it after `for`. */
  | { readonly kind: 'diskCorrupt'; readonly node: NodeRef; readonly for: Micros };

/** A fault that can wait for a trigger. */
export type ArmableFault = WithTrigger<Fault>;

/** The trigger of any kind of fault. */
export type AnyTrigger = NonNullable<ArmableFault['when']>;

type WithTrigger<F> = F extends unknown ? ('when' extends keyof F ? F : never) : never;

/** A fault with its time, in microseconds of true time since the start of the run. */
export interface TimedFault {
  readonly at: Micros;
  /** The state that the fault waits for, from `at` on. The fault can then name `@actor` and `@peer`. */
  readonly after?: AwaitedState;
  readonly fault: Fault;
}

/**
 * A request of a client or an operator with its time, in microseconds since the start of the run. `body` is JSON, which
 * {@link System.translate} turns into the process's request.
 */
export interface TimedRequest {
  readonly at: Micros;
  /** The state that the request waits for, from `at` on. `node` and `body` can then name `@actor` and `@peer`. */
  readonly after?: AwaitedState;
  readonly node: NodeRef;
  readonly body: unknown;
}

/**
 * The faults and requests of a run, as JSON: generated from a seed, written in a scenario, or produced by shrinking.
 * Both lists are sorted by time; ties run in list order, faults first.
 */
export interface FaultPlan {
  readonly faults: readonly TimedFault[];
  readonly requests: readonly TimedRequest[];
  /** Items that cannot occur in this run. Reports list them; they are never executed. */
  readonly skipped?: readonly SkippedItem[];
}

/** A planned fault or request that cannot occur in a run. */
export interface SkippedItem {
  readonly what: TimedFault | TimedRequest;
  /**
   * `absent`: it names a node that the run does not have. `late`: the run, or its fault injection, has ended by then.
   */
  readonly why: 'absent' | 'late';
}
