import { outsideProgram } from '../current.ts';
import { transformGenerated } from './compile/transform.ts';

/** Libraries such as ajv generate the same code at each start. */
const MAX_GENERATED = 5000;

const generated = new Map<string, string>();

/** The code of `eval` or `new Function`, rewritten as that of a module is. */
export function rewriteGeneratedCode(code: string): string {
  let rewritten = generated.get(code);
  if (rewritten === undefined) {
    if (generated.size >= MAX_GENERATED) generated.clear();
    rewritten = outsideProgram(() => transformGenerated(code));
    generated.set(code, rewritten);
  }
  return rewritten;
}
