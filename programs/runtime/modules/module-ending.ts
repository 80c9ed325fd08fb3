import { extname } from 'node:path';

/** The endings of what `import()` takes; and of what is made into it before, such as TypeScript. */
const MODULE = /^\.(?:[cm]?[jt]s|[jt]sx|json|node|wasm)$/;

/** Whether `import()` refuses a file for its ending. One without any is JavaScript. */
export function isNoModule(path: string): boolean {
  const ending = extname(path);
  return ending !== '' && !MODULE.test(ending);
}
