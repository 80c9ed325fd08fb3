import type { OperatorAction } from '../raft-cluster/operator-action.ts';

/** Whether it is what a plan tells an operator to do. Some messages have the same kinds, but a tag, or a node by its index. */
export function isOperatorAction(payload: { readonly kind: string }): payload is OperatorAction {
  if (payload.kind === 'transfer') return !('tag' in payload);
  return 'node' in payload && typeof payload.node === 'string';
}

/** What a plan tells an operator to do, in words. */
export function actionInWords(action: OperatorAction): string {
  switch (action.kind) {
    case 'join':
      return joining(action.node, action.as ?? 'voter');
    case 'init':
      return `found a cluster with ${action.node}`;
    case 'transfer':
      return `transfer leadership to ${action.to ?? 'any voter'}`;
    case 'remove':
    case 'promote':
    case 'demote':
      return `${action.kind} ${action.node}`;
  }
}

/** A request to add a node, in words. */
export function joining(node: string, suffrage: 'voter' | 'learner'): string {
  return `join ${node} as ${suffrage}`;
}
