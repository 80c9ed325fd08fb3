import type { PropertyInfo } from '../../checks/property/property.ts';

/** Describes a step of Raft's correctness argument. It fails long before a client could notice. */
export function lemma(id: string, sentence: string): PropertyInfo {
  return { id, sentence, requirements: [], kind: 'always', tier: 'lemma' };
}
