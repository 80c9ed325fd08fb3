import type { NodeIndex } from '../../../sim/index.ts';

/** The number of possible node ids. It is a prime, and bounds the length of arrays indexed by node id. */
const NUMBERS = 4093;
const FACTOR = 31;

/**
 * Returns the node id, from 1 to 4093, that represents a controller or member in the Raft log. It is a hash
 * of the name, so all nodes agree on it without communication. Names that differ in one character get
 * different ids, as do names that differ in two adjacent digits, such as ctrl1 to ctrl99. Any other two names
 * collide with a probability of 1 in 4093, and such nodes refuse to connect to each other.
 */
export function nodeNumber(id: string): NodeIndex {
  let number = 0;
  for (let at = 0; at < id.length; at += 1) number = (number * FACTOR + id.charCodeAt(at)) % NUMBERS;
  return number + 1;
}
