import { fsConstants, osConstants } from '../../os/linux/constants.ts';
import { withUnsupportedStubs } from '../unsupported/unsupported.ts';

type Binding = (name: unknown) => object;

/** The internal bindings that programs may use, because they hold only constants and type checks. */
const HARMLESS = ['config', 'icu', 'natives', 'util', 'uv'];

const HINT = 'Use the equivalent public module of Node.';

/** `process.binding`: Node's internals, from which old packages read constants. Node throws for an unknown name. */
export function binding(name: unknown): object {
  const real = (Reflect.get(process, 'binding') as Binding).call(process, name);
  const part = String(name);
  if (part === 'constants') return { ...real, fs: fsConstants, os: osConstants };
  return HARMLESS.includes(part) ? real : withUnsupportedStubs(`process.binding('${part}')`, real, HINT);
}
