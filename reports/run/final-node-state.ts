/** The state of a node when its run ended. */
export interface FinalNodeState {
  readonly node: string;
  readonly condition: 'running' | 'paused' | 'saving' | 'down';
  /**
   * The node's protocol fields, such as role, term and commit index. All nodes have the same fields in the
   * same order.
   */
  readonly facts: Readonly<Record<string, string>>;
}
