import { listControllers, stepController } from '../../../core/controller/index.ts';
import type {
  ControllerRequest,
  ControllerResponse,
  ControllerState,
  ListedController,
} from '../../../core/controller/index.ts';
import type { Micros, Outbox, Process } from '../../../sim/index.ts';
import { opaqueStates } from '../raft-cluster/state-parts.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import type { ClusterRelease } from './release.ts';

/** A controller of an earlier commit. Only that commit's code may be given its state. */
export interface EarlierController {
  readonly release: ClusterRelease;
  readonly process: Process<ClusterTypes>;
  readonly state: ControllerState;
}

/** The id of a check's requests, which no client's request has. */
const INSPECTION = -2;

const earlierControllers = new WeakMap<ClusterTypes['State'], EarlierController>();

const ignore = (): void => undefined;

/** Records that the state which the simulator and the checks see stands for an earlier controller. */
export function standFor(shown: ControllerState, earlier: EarlierController): ControllerState {
  earlierControllers.set(shown, earlier);
  opaqueStates.add(shown);
  return shown;
}

/** Returns the earlier controller for which a state stands, or undefined if its node runs the current code. */
export function earlierOf(state: ClusterTypes['State'] | undefined): EarlierController | undefined {
  return state && earlierControllers.get(state);
}

/** Returns the rows of a controller's `list controllers`, from its own version. */
export function listOf(state: ControllerState): readonly ListedController[] {
  const earlier = earlierOf(state);
  return earlier === undefined ? listControllers(state) : earlier.release.list(earlier.state);
}

/** Passes a request through the step of the controller's own version, and discards everything but the response. */
export function responseOf(
  state: ControllerState,
  body: ControllerRequest,
  now: Micros,
): ControllerResponse | undefined {
  let response: ControllerResponse | undefined;
  const out: Outbox<ClusterTypes> = {
    send: ignore,
    save: ignore,
    setTimer: ignore,
    clearTimer: ignore,
    respond(id, sent) {
      // Any step also ends the forwarded requests of clients that have timed out.
      if (id === INSPECTION) response = sent as ControllerResponse;
    },
    note: ignore,
    halt: ignore,
  };
  const input = { kind: 'request', id: INSPECTION, body } as const;
  const earlier = earlierOf(state);
  if (earlier === undefined) stepController(state, input, now, out);
  else earlier.process.step(earlier.state, input, now, out);
  return response;
}
