import { expect, it } from 'vitest';
import { Path } from './path.ts';

it.each<[object, number[], boolean, object?]>([
  [{}, [1, 1, 3, 3], true],
  [{}, [1, 1, 1, 2], true],
  [{}, [1, 1, 3, 4], false],
  [{}, [1, 1, 4, 3], false],
  [{}, [1, 0, 3, 3], false],
  [{ chained: false }, [1, 1, 3, 3], false],
  [{ state: 'b' }, [1, 1, 3, 3], false],
  [{ frontier: 1 }, [1, 1, 3, 3], false],
  [{}, [1, 1, 3, 3], false, { unseen: true }],
  [{ unseen: true }, [1, 1, 3, 3], true, { unseen: true }],
])(
  'decides whether a frame with %j and the sets %j closes a circle',
  (changes, sets, isCircle, ofFirst = {}) => {
    const path = new Path('a');
    path.widen(2);
    path.bits.set([1, 1, 3, 3], path.sets(path.top));
    const between = Object.assign(path.push(Object.assign(path.top, ofFirst)), { state: 'x' });
    const last = Object.assign(path.push(between), { state: 'a', chained: true }, changes);
    path.bits.set(sets, path.sets(last));
    expect(path.isNoBetterThanBefore(last)).toBe(isCircle);
  },
);

it('keeps the sets of all frames when it grows and widens', () => {
  const path = new Path(0);
  path.widen(2);
  path.bits.set([1, 2, 3, 4], path.sets(path.top));
  for (let i = 0; i < 31; i += 1) path.begin(path.push(path.top));
  path.widen(3);
  expect([...path.bits.slice(path.sets(path.top))]).toEqual([1, 2, 0, 3, 4, 0]);
});
