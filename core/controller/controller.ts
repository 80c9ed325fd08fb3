import type { Disk, Micros, NodeId } from '../process/process.ts';
import { raft as raftProcess } from '../raft/index.ts';
import { onLeaderLost, NO_EPISODE } from './leaderless/leaderless.ts';
import { startMembership } from './membership/membership-input.ts';
import { blankMembership } from './membership/membership-state.ts';
import { ownCluster } from './membership/controller-context.ts';
import type { ControllerContext } from './membership/controller-context.ts';
import { Port } from './port.ts';
import type { ControllerOutbox } from './port.ts';
import { handleInput, isInitialised, handleComponentEvents } from './handle-input.ts';
import { replicatedMachine, replicatedMachineWith } from './replicated/replicated.ts';
import type { ControllerInput } from './message.ts';
import type { ControllerSettings } from './settings.ts';
import { makeController } from './state.ts';
import type { ControllerDurable, ControllerFixed, ControllerState } from './state.ts';
import { startStatus } from './status/status.ts';
import { CONTROLLER_TIMERS } from './timers.ts';

/** A controller as a pure state machine: `start` and `step` depend only on their arguments. */
export interface ControllerProcess {
  /** The names of the controller's timers. A timer's id is its position in this list. */
  readonly timers: readonly string[];
  start(
    self: NodeId,
    disk: Disk<ControllerDurable>,
    incarnation: number,
    now: Micros,
    out: ControllerOutbox,
  ): ControllerState;
  step(state: ControllerState, input: ControllerInput, now: Micros, out: ControllerOutbox): ControllerState;
}

/**
 * Creates a controller of an OpenZiti-like cluster. Throws a `RangeError` if the Raft options are invalid.
 */
export function controller(settings: ControllerSettings): ControllerProcess {
  const process = raftProcess(settings.raft, replicatedMachineWith(settings));
  return {
    timers: [...process.timers, ...CONTROLLER_TIMERS],
    start: (self, disk, incarnation, now, out) =>
      start({ settings, process, startIncarnation: incarnation }, self, disk, now, out),
    step: stepController,
  };
}

function start(
  fixed: ControllerFixed,
  self: NodeId,
  disk: Disk<ControllerDurable>,
  now: Micros,
  out: ControllerOutbox,
): ControllerState {
  const { settings, startIncarnation } = fixed;
  const saved = disk.kind === 'durable' ? disk.durable.membership : blankMembership(startIncarnation);
  const raftDisk: Disk<ControllerDurable['raft']> =
    disk.kind === 'durable' ? { kind: 'durable', durable: disk.durable.raft } : disk;
  // A blank (empty) disk takes the incarnation of this process start, as does its join state.
  const blankImage = { incarnation: startIncarnation, ...EMPTY_RAFT_STATE };
  const image = disk.kind === 'durable' ? disk.durable.raft : blankImage;
  const settled = disk.kind === 'durable' ? disk.durable.settled : 0;
  const port = new Port(fixed, self, image, saved, settled, now, out);
  const raft = fixed.process.start(self, raftDisk, startIncarnation, now, port);
  const status = startStatus({ raft, settled, settings, now }, port);
  const controller: ControllerContext = { settings, raft, status, startIncarnation, now };
  const membership = startMembership(saved, controller, port);
  const cluster = ownCluster(membership, self);
  const leaderless = isInitialised(raft)
    ? onLeaderLost(NO_EPISODE, settings.leaderless, now, port)
    : NO_EPISODE;
  const started = makeController({
    fixed,
    raft,
    status,
    leaderless,
    membership,
    cluster,
    saved: port.saved,
    settled: port.settled,
    view: null,
    forwarded: undefined,
    awaited: undefined,
  });
  port.events.emit({ kind: 'view-changed' });
  return handleComponentEvents(started, now, port);
}

const EMPTY_RAFT_STATE = {
  term: 0,
  vote: -1,
  log: { baseIndex: 0, baseTerm: 0, entries: [], length: 0 },
  snapshot: {
    index: 0,
    term: 0,
    configuration: { index: 0, members: [], removed: [] },
    machine: replicatedMachine.initial,
    sessions: [],
  },
  removed: false,
} as const;

/** Handles one input of a controller. Its settings are in its state. */
export function stepController(
  state: ControllerState,
  input: ControllerInput,
  now: Micros,
  out: ControllerOutbox,
): ControllerState {
  const { raft } = state;
  const port = new Port(state.fixed, raft.fixed.self, raft.durable, state.saved, state.settled, now, out);
  return handleComponentEvents(handleInput(state, input, now, port, out), now, port);
}
