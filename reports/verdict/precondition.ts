import type { PropertyInfo } from '../../sim/index.ts';

/**
 * Explains why a property was not exercised. The sentence of most properties states their situation, so only the others
 * declare a precondition.
 */
export function formatPrecondition({ sentence, precondition, objective }: PropertyInfo): string {
  const needed = precondition ?? (objective && `an observation of the measure ${objective.measure}`);
  return needed === undefined ? sentence : `${sentence} It needs ${needed}.`;
}
