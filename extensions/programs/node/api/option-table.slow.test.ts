import { Visitor, parseSync } from 'oxc-parser';
import type { Node } from 'oxc-parser';
import { expect, it } from 'vitest';
import { REFUSED_OPTIONS } from './refused-options.ts';
import { OPTION_TABLE } from './testing/option-table.ts';

const SOURCES = (Reflect.get(process, 'binding') as (name: string) => Record<string, string>)('natives');

/** The argument `options` may also be a string, and a validator may have such a name. These are their methods. */
const METHODS = /^(?:includes|indexOf|charCodeAt|split|withoutStackTrace)$/;

function isOptions(node: Node | null): boolean {
  if (node?.type === 'LogicalExpression' || node?.type === 'AssignmentExpression')
    return isOptions(node.left);
  return node?.type === 'Identifier' && /^(?:opts|options)$|[a-z]Options$/.test(node.name);
}

/** The properties that code reads from a variable such as `options`, or names in the error of a validation. */
function optionsIn(source: string): readonly string[] {
  const names = new Set<string>();
  const addKeys = (pattern: Node, value: Node | null): void => {
    if (pattern.type !== 'ObjectPattern' || !isOptions(value)) return;
    for (const each of pattern.properties)
      if (each.type === 'Property' && each.key.type === 'Identifier' && !each.computed)
        names.add(each.key.name);
  };
  new Visitor({
    MemberExpression(node) {
      if (!node.computed && isOptions(node.object)) names.add(node.property.name);
    },
    VariableDeclarator: ({ id, init }) => addKeys(id, init),
    AssignmentExpression: ({ left, right }) => addKeys(left, right),
    Literal({ value }) {
      const [, name] = /^(?:options|key)\.(\w+)$/.exec(String(value)) ?? [];
      if (name !== undefined) names.add(name);
    },
  }).visit(parseSync('source.cjs', source, { preserveParens: false }).program);
  return [...names].filter((name) => !METHODS.test(name));
}

it('finds an option in each form in which Node reads one', () => {
  const source = `options.a; options?.b; const { c, d = 1 } = options ?? {}; ({ e } = socketOptions);
    validate(value, 'options.f'); other.g; options[h]; options.includes('/');`;
  expect(optionsIn(source)).toEqual(['a', 'b', 'c', 'd', 'e', 'f']);
});

it.each(Object.entries(OPTION_TABLE))(
  'lists each option of %s in the running Node as simulated, harmless or refused',
  (_name, { sources, simulated, harmless = '', refused = '', apis = [] }) => {
    const found = Object.keys(SOURCES)
      .filter((id) => sources.test(id))
      .flatMap((id) => optionsIn(SOURCES[id]));
    const listed = [
      ...`${simulated} ${harmless} ${refused}`.trim().split(/\s+/),
      ...apis.flatMap((api) => Object.keys(REFUSED_OPTIONS[api])),
    ];
    expect([...new Set(found).difference(new Set(listed))]).toEqual([]);
    expect(new Set(listed).size).toBe(listed.length);
    // If Node moves its code, the search must not pass by finding little.
    expect(listed.filter((name) => found.includes(name)).length).toBeGreaterThan(listed.length * 0.8);
  },
);
