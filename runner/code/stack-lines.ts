import type { ChainStep, CodeLine } from '../../reports/index.ts';

const FRAME = /^(.*) \((.*):(\d+)\)$/;

/**
 * The source lines of the steps for which a program has recorded its stack, the most important first. `stacks` has the frames by
 * the number of their event. A stack that a node has had in a more important step is left out.
 */
export function linesOfStacks(
  chain: readonly Pick<ChainStep, 'n' | 'at' | 'node' | 'rank'>[],
  stacks: ReadonlyMap<number, readonly string[]>,
): readonly CodeLine[] {
  const lines = new Map<string, CodeLine>();
  for (const { n, at, node } of chain.toReversed().sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0))) {
    const [innermost = '', ...callers] = stacks.get(n) ?? [];
    const [, inFunction, file = '', line] = FRAME.exec(innermost) ?? [];
    const key = [node, innermost, ...callers].join();
    if (node === null || inFunction === undefined || lines.has(key)) continue;
    const [, caller] = FRAME.exec(callers[0] ?? '') ?? [];
    const action = caller === undefined ? '' : `called by ${caller}`;
    lines.set(key, { at, node, file, line: Number(line), inFunction, action, callers });
  }
  return [...lines.values()];
}
