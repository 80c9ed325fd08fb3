import { Script } from 'node:vm';
import { expect, it } from 'vitest';
import { withFewNames } from './kept-names.ts';

const BUNDLE = `var NotFound = class extends Error {
  static {
    __name(this, "NotFound");
  }
};
var Other = class _Other extends Error {
  static {
    __name(this, "NotFound");
  }
};
function plain() {
  const inner = /* @__PURE__ */ __name((value) => [value], "inner");
  return { inner: /* @__PURE__ */ __name(() => {
    inner(/* @__PURE__ */ __name(function own() {
    }, "own"));
  }, "inner") };
}
__name(plain, "plain");
var helper2 = /* @__PURE__ */ __name(() => 1, "helper");
`;

it('a function keeps a call that ends with its name', () => {
  const call = 'once(socket, "close")';
  const text = withFewNames(`var close = /* @__PURE__ */ __name(() => ${call}, "close");`);
  expect(text.replace(/ +/g, ' ')).toBe(`var close = (() => ${call} );`);
});

it('only functions and classes that a bundler has renamed are told their names', () => {
  const text = withFewNames(BUNDLE);
  expect(text.match(/__name\(.*/g)).toEqual(['__name(this, "NotFound");', '__name(() => 1, "helper");']);
  const places = (bundle: string): unknown =>
    [...bundle.matchAll(/\bvalue\b|\bown\(|helper2/g)].map(({ index }) => index);
  expect(places(text)).toEqual(places(BUNDLE));
  expect(() => new Script(text)).not.toThrow();
});
