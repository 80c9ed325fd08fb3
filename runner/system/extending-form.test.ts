import { expect, it } from 'vitest';
import { extendingForm } from './extending-form.ts';

/** A form that returns what it is given. */
const echo = {
  read: (_file: string, text: string) => text,
  reduce: () => ({ fileOf: (text: string | null) => text }),
  configurationOf: () => 'inner',
  inputIn: (header: unknown) => header,
};
const form = extendingForm(
  echo as never,
  'controllers',
  { name: 'own', path: './own.ts', digest: 'a' } as never,
  '/project',
);

it('names the built-in system when it reads a scenario, and the module when it writes one', () => {
  const naming = (system: string) => `name: x\nsystem: ${system} # comment\nname: y`;
  expect(form.read('a.yaml', naming('./own.ts'))).toBe(naming('controllers'));
  for (const text of ['', 'word', 'name: x', 'system: [a]']) expect(form.read('a.yaml', text)).toBe(text);
  const unused = {} as never;
  const reduction = form.reduce(unused, unused, unused, '/project/kept', unused);
  expect([naming('controllers'), null].map((text) => reduction.fileOf(text as never))).toEqual([
    naming('"../own.ts"'),
    null,
  ]);
});

it("wraps the built-in system's configuration in a trace, and rejects traces without one", () => {
  const input = { profile: {}, span: { chaos: 1, recovery: 0 } };
  const { builtIn, ...plain } = form.configurationOf({ input, selected: null } as never) as {
    builtIn: unknown;
  };
  const inputIn = (configuration: unknown) => form.inputIn({ configuration } as never);
  expect(inputIn({ ...plain, builtIn })).toEqual({ configuration: 'inner' });
  for (const other of [plain, { builtIn }])
    expect(inputIn(other)).toBe('this is not the trace of a system that extends controllers');
});
