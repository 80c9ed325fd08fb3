import type { ControllerNote } from '../../core/controller/index.ts';
import type { SystemWords } from '../../sim/index.ts';
import type { OperatorAction } from '../raft-cluster/operator-action.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { actionInWords, isOperatorAction } from './action-words.ts';
import { MessageWords } from './message-words.ts';
import { operatorAnswers } from './operator-answers.ts';
import { stateInWords } from './state-words.ts';

/** The words for everything that reports tell of the controller cluster. `names`: those of the nodes, by their index. */
export function clusterWords(names: readonly string[]): SystemWords {
  const words = new MessageWords(names);
  return {
    message: (message: Parameters<MessageWords['message']>[0] | OperatorAction) =>
      isOperatorAction(message) ? actionInWords(message) : words.message(message),
    note: (note: ControllerNote) => words.note(note),
    state: (state: ClusterTypes['State']) => stateInWords(state, names),
    operator: (state: ClusterTypes['State'], now) => operatorAnswers(state, now, names),
  };
}
