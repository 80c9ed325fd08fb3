import type { Step } from '../../experiments/flow/step.ts';
import type { ReportedCrash, RequestLine } from '../../agent/messages/messages.ts';
import type { UntestedRoutes } from '../../untested-routes.ts';
import type { InPlaceLab, ServiceTraits } from './in-place-lab.ts';

/** A request of the tests, with what it has changed. */
export interface Observation extends Step {
  /** The route as the framework's router knows it. */
  readonly declaredRoute: string | undefined;
  /** The shapes of the calls before its response that write. */
  readonly writeShapes: readonly string[];
  /** Set later, if the request writes after it was last watched. */
  readonly lateWrite: { isSeen: boolean };
  /** Whether the request has run in a transaction of the tests. */
  readonly sharesTransaction: boolean;
  /** The reason why a request that changes data cannot be used for experiments, or null. */
  readonly obstacle: string | null;
}

/** The experiments that are to follow a request of the tests. */
export interface Visit {
  readonly traits: ServiceTraits;
  run(lab: InPlaceLab): Promise<void>;
  /** Skips the experiments, and records the reason. */
  skip(this: void, reason: string): void;
}

/** Receives the requests of one pass over the tests. */
export interface RequestListener {
  /** The number of requests so far. */
  readonly requests: number;
  /** Learns of every request, also of those that are not watched. */
  readonly untested: UntestedRoutes;
  /** Whether the source files that a request runs are to be found out. */
  wantsFiles(line: RequestLine): boolean;
  /** Records a request that was sent to a workspace. Returns the experiments that are to follow it, if any. */
  observe(workspace: object, observation: Observation, files?: readonly string[]): Visit | null;
  /** Records a crash, whether or not experiments are running. */
  crashed(crash: ReportedCrash): void;
  /** Records a request that could not be watched. */
  miss(workspace: object, line: RequestLine, reason: string): void;
}
