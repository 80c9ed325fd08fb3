import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/*
 * `npm run types` runs this first. Beside the frozen `declarations.d.ts` of the last release it writes `declarations.open.d.ts`,
 * in which the unions below also have today's new variants. The compiler prefers that file, because of `moduleSuffixes`.
 */

const HERE = dirname(fileURLToPath(import.meta.url));

/** The unions that may gain variants, each with the module that exports it today. Their variants differ in `kind`. */
const OPEN_UNIONS = {
  Fault: join(HERE, '../../sim/index.ts'),
  FaultEffect: join(HERE, '../../sim/index.ts'),
  RaftNote: join(HERE, '../../core/raft/index.ts'),
};

/** The union of the cluster's messages is open too. It has no name, but is a field of `ClusterTypes`. */
const CLUSTER_MESSAGES = /(?<=readonly Message: )MemberTypes\['Message'\][^;]*/;
const CLUSTER_TYPES = join(HERE, '../../scenarios/nodes/raft-cluster/types.ts');

/**
 * Returns declarations in which each of the unions is a `WithNewVariants` of its released form.
 *
 * @param {string} declarations
 * @param {string} folder The folder of the declarations, from which they import.
 * @param {Readonly<Record<string, string>>} unions
 */
export function withOpenUnions(declarations, folder, unions) {
  /** @param {string} file */
  const imported = (file) => `import('./${relative(folder, file).replaceAll('\\', '/')}')`;
  const open = `${imported(join(HERE, 'new-variants.ts'))}.WithNewVariants`;
  const today = `${imported(CLUSTER_TYPES)}.ClusterTypes['Message']`;
  const withMessages = declarations.replace(CLUSTER_MESSAGES, (released) => `${open}<${released}, ${today}>`);
  return Object.entries(unions).reduce((text, [name, module]) => {
    const definition = new RegExp(`^type ${name} =`, 'm');
    if (!definition.test(text)) throw new Error(`the declarations in ${folder} have no type ${name}`);
    const opened = `type ${name} = ${open}<Released${name}, ${imported(module)}.${name}>;`;
    return text.replace(definition, () => `${opened} type Released${name} =`);
  }, withMessages);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const folder of readdirSync(HERE).map((name) => join(HERE, name))) {
    const [frozen, target] = [join(folder, 'declarations.d.ts'), join(folder, 'declarations.open.d.ts')];
    if (!existsSync(frozen)) continue;
    const text = withOpenUnions(readFileSync(frozen, 'utf8'), folder, OPEN_UNIONS);
    // A file that is written again makes the compiler check its project again.
    if (!existsSync(target) || readFileSync(target, 'utf8') !== text) writeFileSync(target, text);
  }
}
