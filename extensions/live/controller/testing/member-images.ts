import { NO_BALLOT, blankJoinDurable, replicatedMachine } from '../../../../core/controller/index.ts';
import type { ControllerDurable } from '../../../../core/controller/index.ts';
import { RAFT_DEFAULTS, initialDurable, raft } from '../../../../core/raft/index.ts';

type Raft = ControllerDurable['raft'];

/**
 * Yields the consecutive persistent states of a single-member cluster that handles `writes` commands,
 * starting from `from` if it is given.
 */
export function* memberImages(writes: number, from: ControllerDurable | null): Generator<ControllerDurable> {
  const saved: Raft[] = [];
  const nothing = (): void => {};
  const out = {
    send: nothing,
    save: (image: Raft) => saved.push(image),
    setTimer: nothing,
    clearTimer: nothing,
    respond: nothing,
    note: nothing,
    halt: nothing,
  };
  const settings = { ...RAFT_DEFAULTS, snapshotThreshold: 30, trailingLogs: 10 };
  const process = raft(settings, replicatedMachine);
  const initial =
    from?.raft ?? initialDurable([{ id: 0, incarnation: 1, suffrage: 'voter' }], 1, replicatedMachine);
  const membership = {
    founding: { promised: NO_BALLOT, accepted: null, decided: null, untold: [] },
    joining: blankJoinDurable(1),
  };
  if (from === null) yield { raft: initial, membership, settled: 0 };
  let state = process.start(0, { kind: 'durable', durable: initial }, 1, 0, out);
  const later = 3 * settings.heartbeatTimeout;
  state = process.step(state, { kind: 'timer', timer: 0 }, later, out);
  for (let write = 1; write <= writes; write += 1) {
    const command = { kind: 'put', key: write % 7, value: write } as const;
    const body = { kind: 'command', tag: write, session: 0, sequence: write, command } as const;
    state = process.step(state, { kind: 'request', id: write, body }, later + write, out);
    for (const image of saved.splice(0)) yield { raft: image, membership, settled: 0 };
  }
}

/** Returns the index of the last log entry in a controller's persistent state. */
export function lastIndexOf({ raft: { log } }: ControllerDurable): number {
  return log.baseIndex + log.length;
}
