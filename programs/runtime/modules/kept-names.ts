/** A class whose name is set as it is made, as esbuild writes it: what is said before its body, and the name. */
const CLASS = /^(.*) \{\n *static \{\n *__name\(this, "([^"\n]+)"\);\n *\}$/gm;
/** The same for a function that is declared, */
const DECLARED = /^ *__name\(([\w$]+), "\1"\);$/gm;
/** and for one in an expression, with what the call ends with. It may have a name of its own, */
const IN_EXPRESSION = /\/\* @__PURE__ \*\/ __name\((?=(?:(?:async )?function\*? ([\w$]+)\()?)/g;
const END = /, "([\w$]+)"\)/g;
/** or else that of the variable or property which it is given. */
const GIVEN = /([\w$]+)(?: =|:) $/;
/** No name is longer. */
const MAX_LETTERS = 100;

/** In the place of a text: all that follows stays where it is. */
const blank = (text: string): string => text.replace(/[^\n]/g, ' ');

/** The name that a class has without being told, by what stands before its body. */
function classNameIn(head: string): string | undefined {
  return (/\bclass (?!extends\b)([\w$]+)/.exec(head) ?? /(?:^|\s)([\w$]+) = class\b/.exec(head))?.[1];
}

/**
 * A bundler renames what would have the same name in one scope. So that functions and classes still know theirs, esbuild sets each
 * name, which takes time with every closure. This leaves it at those that were renamed. No place in the text moves.
 */
export function withFewNames(bundle: string): string {
  const text = bundle
    .replace(DECLARED, blank)
    .replace(CLASS, (whole, head: string, name: string) =>
      classNameIn(head) === name ? `${head} {${blank(whole.slice(head.length + 2))}` : whole,
    );
  /** Where calls with each name may end. */
  const ends = new Map<string, number[]>();
  for (const { 1: name = '', index } of text.matchAll(END)) {
    const before = ends.get(name);
    if (before === undefined) ends.set(name, [index]);
    else before.push(index);
  }
  const cuts: [from: number, to: number, instead: string][] = [];
  // The innermost call comes first, and takes its end away from what surrounds it.
  for (const { 0: call, 1: own, index: from } of [...text.matchAll(IN_EXPRESSION)].reverse()) {
    const name = own ?? GIVEN.exec(text.slice(Math.max(0, from - MAX_LETTERS), from))?.[1] ?? '';
    const to = from + call.length;
    const possible = ends.get(name) ?? [];
    const found = possible.findIndex(
      (at) => at >= to && isEndOf(text, to, at) && isWhole(text.slice(to, at)),
    );
    const [end] = found < 0 ? [] : possible.splice(found, 1);
    if (end !== undefined) cuts.push([from, to, '('], [end, end + `, "${name}")`.length, ')']);
  }
  cuts.sort(([a], [b]) => a - b);
  const parts: string[] = [];
  let done = 0;
  for (const [from, to, instead] of cuts) {
    parts.push(text.slice(done, from), instead.padStart(to - from));
    done = to;
  }
  return parts.join('') + text.slice(done);
}

/** Brackets, and texts, in which they do not count. */
const BRACKETS = /[()]|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/g;

/** Whether each bracket is closed: `const close = () => once(socket, "close")` has a call within that ends alike. */
function isWhole(code: string): boolean {
  let depth = 0;
  for (const [found] of code.matchAll(BRACKETS)) {
    if (found.length === 1) depth += found === '(' ? 1 : -1;
    if (depth < 0) return false;
  }
  return depth === 0;
}

/** Whether a call that begins before `from` can end at `to`: in the same line, or in one that is indented as much. */
function isEndOf(text: string, from: number, to: number): boolean {
  const [first, last] = [from, to].map((at) => text.lastIndexOf('\n', at) + 1) as [number, number];
  if (first === last) return true;
  const indent = /^ */.exec(text.slice(first, from))?.[0] ?? '';
  return text.startsWith(indent, last) && text.charAt(last + indent.length) !== ' ';
}
