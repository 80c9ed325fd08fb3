import { resolve } from 'node:path';
import { EMPTY_BOOTSTRAP_DURABLE } from '../../../core/controller/bootstrap/index.ts';
import { blankJoinDurable, replicatedMachine } from '../../../core/controller/index.ts';
import type { ControllerDurable, Replicated } from '../../../core/controller/index.ts';
import { raft } from '../../../core/raft/index.ts';
import type { Durable, RaftOptions, Replica } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { loadIdentity } from '../identity/identity-files.ts';
import { KnownControllers } from '../identity/known-controllers.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { recoverNode } from '../recovery/recover.ts';
import type { ConfirmRecovery, Recovered, RecoveryOptions } from '../recovery/recovery-plan.ts';
import { CONTROLLER_STATE } from './controller-state.ts';
import type { LiveControllerConfig } from './running-controller.ts';

/**
 * Makes a stopped controller the only member of a new cluster, with the data of a backup, or with its own
 * data if `backup` is null. Returns null if `confirm` declines.
 *
 * @throws {StartError | StateFileError} with instructions for the operator
 */
export async function recoverController(
  { identity: files, dataDir, settings }: LiveControllerConfig,
  backup: string | null,
  confirm: ConfirmRecovery,
  options: RecoveryOptions = {},
): Promise<Recovered | null> {
  const identity = await loadIdentity(files);
  const known = await KnownControllers.in(dataDir, identity.id);
  const node = nodeNumber(identity.id);
  return recoverNode<Replicated, ControllerDurable>(
    {
      identity,
      folder: resolve(dataDir),
      kind: CONTROLLER_STATE,
      nameOf: (other) => known.nameOf(other),
      imageOf(alone, { at }) {
        const { incarnation, term } = alone;
        const initialMember = { node, incarnation, address: settings.address };
        const { applied, machine, sessions } = replicaOf(alone, node, settings.raft);
        // Session ids are log indexes, and clients may still use the ids of lost entries, so the new log
        // starts far above them.
        const index = Math.max(applied, at);
        const snapshot = {
          index,
          term,
          configuration: { ...alone.snapshot.configuration, index },
          machine: replicatedMachine.apply(machine, { kind: 'bound', ...initialMember }).state,
          sessions,
        };
        return {
          raft: { ...alone, snapshot, log: { baseIndex: index, baseTerm: term, entries: [], length: 0 } },
          membership: {
            founding: {
              ...EMPTY_BOOTSTRAP_DURABLE,
              decided: { cluster: incarnation, founders: [initialMember] },
            },
            joining: blankJoinDurable(incarnation),
          },
          settled: 0,
        };
      },
    },
    backup,
    confirm,
    options,
  );
}

/**
 * Returns the replicated state that results from applying every entry of a recovered node's log. To get it,
 * this starts Raft in memory with the node as the only voter, and fires its election timer.
 */
function replicaOf(durable: Durable<Replicated>, self: NodeIndex, options: RaftOptions): Replica<Replicated> {
  const process = raft({ ...options, applyDelay: 0 }, replicatedMachine);
  const ignore = (): void => {};
  const out = {
    send: ignore,
    save: ignore,
    setTimer: ignore,
    clearTimer: ignore,
    respond: ignore,
    note: ignore,
    halt: ignore,
  };
  const started = process.start(self, { kind: 'durable', durable }, durable.incarnation, 0, out);
  const election = { kind: 'timer', timer: process.timers.indexOf('election') } as const;
  const { replica } = process.step(started, election, options.heartbeatTimeout, out);
  if (replica.applied < durable.log.baseIndex + durable.log.length)
    throw new Error('the only voter applies its whole log');
  return replica;
}
