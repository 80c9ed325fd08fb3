import type { ControllerDurable } from '../../core/controller/index.ts';
import type { StateKind } from '../storage/state-folder.ts';
import { durableChanges } from './durable-changes.ts';

/** Describes how a controller's persistent state is stored in its data directory. */
export const CONTROLLER_STATE: StateKind<ControllerDurable> = {
  file: 'controller.state',
  changes: durableChanges,
  isBlank: ({ raft, membership: { founding: bootstrap, joining } }) =>
    raft.snapshot.index === 0 && joining.cluster === 0 && (bootstrap?.accepted ?? null) === null,
};
