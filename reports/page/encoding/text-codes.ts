/**
 * The number of most recently added texts that are referred to by how many texts came after them, instead of
 * by their index. Small codes compress better.
 */
const RECENT = 64;

/**
 * Encodes a text's index, given that `known` texts came before. A new text is 0. A recent text is encoded by
 * its age, because messages are received soon after they are sent. Any other text is encoded by its index,
 * because some recur throughout a run.
 */
export function textCode(number: number, known: number): number {
  const age = known - number;
  return age < RECENT ? age : number + RECENT;
}

/** Decodes a text's index. It is the inverse of `textCode`. */
export function textNumber(code: number, known: number): number {
  return code < RECENT ? known - code : code - RECENT;
}
