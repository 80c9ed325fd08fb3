import { expect, it } from 'vitest';
import { Stream } from '../primitives/random/stream.ts';
import { withExtremeDraws } from '../testing/extreme-draws.ts';
import { SmallSpace, nameOfMove, subjectOf } from './testing/small-space.ts';
import type { NodeParts } from './testing/small-space.ts';
import { Walk } from './walks.ts';

/** The probabilities of the profile that picks the last of all options. Two have the value 0.3. */
const [FIRST_OUTCOME, OLD_MESSAGE, CUT] = [0.8, 0.9, 0.6];

/** Walks with a stream that picks the last option, in which only the given chances come true. */
function walked(nodes: NodeParts[], chances: number[], int = (min: number, _max: number) => min) {
  const space = new SmallSpace(subjectOf(nodes), { duplicates: 'any' });
  const random = Object.assign(new Stream(''), {
    chance: (p: number) => chances.includes(p),
    int,
    pick: <A>(items: readonly A[]) => items.at(-1),
  });
  const walk = new Walk(space, random);
  expect(walk.run()).toBe(false);
  return walk.moves.map(nameOfMove).join().replaceAll('deliver ', '');
}

const sender: NodeParts = {
  start: (_self, _disk, _incarnation, _now, out) => [out.send(1, 'x'), out.send(2, 'y')],
};
const upToTwo: NodeParts = { step: (n: number) => Math.min(2, n + 1) };
const NODES = [sender, upToTwo, upToTwo];

it('delivers each message once, in the drawn order', () => {
  expect(walked(NODES, [])).toBe('b x,c y');
  expect(walked(NODES, [], (_min, max) => max)).toBe('c y,b x');
});

it('repeats an old message to the last receiver while it changes that node', () => {
  const replying: NodeParts = {
    step(n: number, _input, _now, out) {
      out.send(0, n);
      return Math.min(2, n + 1);
    },
  };
  expect(walked([sender, replying, upToTwo], [OLD_MESSAGE])).toBe('b x,b x,c y,c y');
  expect(walked(NODES, [OLD_MESSAGE], (_min, max) => max)).toBe('c y,c y,b x,b x');
});

it.each([
  [0, ''],
  [1, 'c y'],
  [2, 'b x'],
])('holds back the messages from and to the isolated node %i', (node, moves) => {
  const int = (min: number, max: number) => (min < 0 ? max - 2 + node : min);
  expect({ withCut: walked(NODES, [CUT], int), withoutCut: walked(NODES, [], int) }).toEqual({
    withCut: moves,
    withoutCut: 'b x,c y',
  });
});

it('takes an external event when nothing is in flight, or by chance', () => {
  const nodes = [...NODES, { autostart: false }];
  expect({ whenIdle: walked(nodes, []), byChance: walked(nodes, [0.3]) }).toEqual({
    whenIdle: 'b x,c y,start d',
    byChance: 'start d',
  });
});

it('ends after 200 steps, unless it draws a crash', () => {
  const loop: NodeParts = {
    mayCrash: true,
    step(n: number, _input, _now, out) {
      out.send(1, 'x');
      out.save(0);
      return 1 - n;
    },
  };
  expect(walked([sender, loop, {}], [FIRST_OUTCOME]).split(',')).toHaveLength(200);
  expect(walked([sender, loop, {}], [])).toBe('b x !1');
});

it('may leave out every kind of external event except for starts', () => {
  const space = new SmallSpace(
    subjectOf([{ ...upToTwo, autostart: false, requests: ['x'], mayCrash: true }]),
  );
  const moves = withExtremeDraws('min', [], () => {
    const walk = new Walk(space, new Stream(''));
    walk.run();
    return walk.moves;
  });
  expect(moves.map(nameOfMove)).toEqual(['start a']);
});
