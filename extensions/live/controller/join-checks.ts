import type { ControllerTypes } from './controller-types.ts';

/**
 * Returns whether a message belongs to the checks of a join. These change nothing, and pass between different clusters,
 * so that the leader can say why it does not add a controller of another one.
 */
export function isJoinCheck(message: unknown): boolean {
  const { kind } = message as ControllerTypes['Message'];
  return kind === 'join-check' || kind === 'join-finding';
}
