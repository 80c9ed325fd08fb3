import { refusingAll } from '../unsupported/unsupported.ts';

type Binding = (name: unknown) => object;

/** Those that only know or tell apart, and do nothing. */
const HARMLESS = ['config', 'constants', 'icu', 'natives', 'util', 'uv'];

const HINT = 'Use the module of Node that has the same.';

/** `process.binding`: the insides of Node, of which old packages read constants. What is no such part, Node says. */
export function binding(name: unknown): object {
  const real = (Reflect.get(process, 'binding') as Binding).call(process, name);
  const part = String(name);
  return HARMLESS.includes(part) ? real : refusingAll(`process.binding('${part}')`, real, HINT);
}
