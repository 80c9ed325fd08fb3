import { asMember } from '../../../nodes/raft-cluster/types.ts';
import { Checker } from '../../checker.ts';
import type { Configuration, NodeState, Note } from '../../cluster.ts';

/** Records every committed configuration. States alone would miss some, because a step can commit several. */
export class CommittedConfigurations extends Checker {
  readonly stepsOf = ['raft'];
  readonly byIndex = new Map<number, Configuration>();

  /** The configuration on a disk at the start, or in a snapshot, was committed earlier. */
  onStep(_node: number, before: NodeState | undefined, after: NodeState): void {
    const state = asMember(after);
    if (state === undefined || asMember(before)?.configuration === state.configuration) return;
    if (state.configuration.index <= state.commit) this.record(state.configuration);
  }

  onNote(_node: number, note: Note): void {
    if (note.kind === 'configuration' && note.committed) this.record(note.configuration);
  }

  private record(configuration: Configuration): void {
    if (configuration.members.length > 0) this.byIndex.getOrInsert(configuration.index, configuration);
  }
}
