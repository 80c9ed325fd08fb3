import { outsideProgram } from '../current.ts';
import { transformGenerated } from './compile/transform.ts';

/** The maximum size of the cache of rewritten code. Libraries such as ajv generate the same code at each start. */
const MAX_GENERATED = 5000;

const generated = new Map<string, string>();

/** Rewrites the code passed to `eval` or `new Function` in the same way as a module, with caching. */
export function rewriteGeneratedCode(code: string, imported?: ReadonlyMap<string, string>): string {
  if (imported !== undefined) return outsideProgram(() => transformGenerated(code, imported));
  let rewritten = generated.get(code);
  if (rewritten === undefined) {
    if (generated.size >= MAX_GENERATED) generated.clear();
    rewritten = outsideProgram(() => transformGenerated(code));
    generated.set(code, rewritten);
  }
  return rewritten;
}
