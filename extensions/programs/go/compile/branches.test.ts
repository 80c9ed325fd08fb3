import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { branchesOf } from './branches.ts';
import { withProbes } from './probes.ts';

/** Returns a source with a `§` in place of each probe. */
const marked = (source: string): string =>
  withProbes(source, branchesOf(source), 0).replace(/lockstepReached\[\d+\] = 1;/g, '§');

it.each([
  ['a function', 'func f() {§ g() }'],
  ['result types with braces', 'func f[T interface{ ~int }]() (struct{}) {§}\nfunc g() chan struct{} {§\n}'],
  ['a function without a body', 'func f()\n\nvar x = T{1}'],
  ['function types and literals', 'type F func()\nvar all = []func(){func() {}}\nvar g =\n\tfunc() {}'],
  [
    'strings and comments',
    'func f() {§\n\tg("if x {", `\nfunc h() {}`, \'{\') // if y {\n\t/* case 1: */\n}',
  ],
  ['a chain of conditions', 'func f() {§\n\tif a {§\n\t} else if b &&\n\t\tc {§\n\t} else {\n\t}\n}'],
  ['literals in a condition', 'func f() {§\n\tif x := []int{1}; func() bool { if a {§ g() } }() {§\n\t}\n}'],
  [
    'clauses',
    'func f() {§\n\tselect {\n\tcase x := <-c[1:][0]:§\n\tcase c <- T{a: 1}:§ g()\n\tdefault:§\n\t}\n}',
  ],
])('finds the branches of %s', (_, expected) => {
  expect(marked(expected.replaceAll('§', ''))).toBe(expected);
});

it('names each branch, with its line and the branches around it', () => {
  const source = `package a
func (s *Store[K, V]) Get(key K) {
	switch {
	case a:
		if err != nil {
			return
		}
	default:
	}
	if done {
	}
}
func main() {}`;

  expect(
    branchesOf(source).map(({ kind, line, text, owner, within }) => [kind, line, text, owner, within]),
  ).toEqual([
    ['function', 2, 'Store.Get', 0, undefined],
    ['case', 4, 'a', 0, 0],
    ['true', 5, 'err != nil', 0, 1],
    ['case', 8, 'default', 0, 0],
    ['true', 10, 'done', 0, 0],
    ['function', 13, 'main', 5, undefined],
  ]);
});

it('only inserts probes, after a brace or a colon, into any text', async () => {
  const words = fc.constantFrom(
    ...'func if case default else struct x { } ( ) [ ] : := " ` // /* */ \n'.split(' '),
  );
  await fc.assert(
    fc.property(fc.array(words, { size: 'medium' }), (all) => {
      const source = all.join(' ');

      expect(marked(source).replace(/(?<=[{:])§+/g, '')).toBe(source);
    }),
    { seed: 1 },
  );
});
