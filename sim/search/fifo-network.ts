import { combineDigests } from './digest.ts';
import type { Stimulus } from './parts.ts';

/*
 * The messages of a system whose links keep their order. They are sorted by link, and within a link by the time
 * of sending. Any of them can arrive, and those before it on its link are then lost.
 */

/** Whether two messages have the same sender and receiver. */
export function shareLink(one: Stimulus, other: Stimulus): boolean {
  return one.from === other.from && one.node === other.node;
}

/** Returns the network after the first copy of a message has arrived. If it `stays`, it can arrive again. */
export function afterArrival(network: readonly Stimulus[], message: Stimulus, stays: boolean): Stimulus[] {
  const first = network.findIndex((each) => shareLink(each, message));
  return network.toSpliced(first, network.indexOf(message) - first + (stays ? 0 : 1));
}

/** Returns the network with further messages. If any message `repeats`, one that equals the last of its link adds nothing. */
export function afterSending(
  network: readonly Stimulus[],
  sent: readonly Stimulus[],
  repeats: boolean,
): readonly Stimulus[] {
  return sent.reduce((before, message) => {
    const last = before.findLastIndex((each) => (each.from - message.from || each.node - message.node) <= 0);
    return repeats && before[last] === message ? before : before.toSpliced(last + 1, 0, message);
  }, network);
}

/** Adds the digests of a network's messages to the sums of a state, each weighted by its position on its link. */
export function addOrdered(sums: number[], network: readonly Stimulus[], sign: 1 | -1): void {
  let position = 0;
  for (const [index, message] of network.entries()) {
    position = index > 0 && shareLink(network[index - 1] as Stimulus, message) ? position + 1 : 0;
    const { low, high } = combineDigests(-3, position);
    for (let at = 0; at < sums.length; at += 1) {
      const weighted = Math.imul(message.digests[at] as number, (at & 1 ? high : low) | 1);
      sums[at] = ((sums[at] as number) + sign * weighted) | 0;
    }
  }
}
