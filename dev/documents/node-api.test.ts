import { join } from 'node:path';
import { expect, it } from 'vitest';
import { asCode } from '../../extensions/programs/compatibility/testing/compatibility-table.ts';
import { API_TABLE, treatmentsOf } from '../../extensions/programs/node/api/api-table.ts';
import { REFUSED_OPTIONS } from '../../extensions/programs/node/api/refused-options.ts';
import { NORMALISATIONS } from '../../extensions/programs/node/api/normalisations.ts';
import { simulatedModules } from '../../extensions/programs/node/modules.ts';
import { unsupportedModuleHints } from '../../extensions/programs/node/unsupported/modules.ts';
import { formatted } from '../lint/testing/format.ts';

const PAGE = join(import.meta.dirname, '../../docs/reference/node-api.md');

const listed = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');
const tableOf = (head: string[], rows: string[][]) =>
  [head, head.map(() => '-'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

const namesAt = (path: string, wanted: string) =>
  [...treatmentsOf(path)].filter(([, each]) => each === wanted).map(([name]) => name);
const count = (treatment: string) =>
  Object.keys(API_TABLE)
    .flatMap((path) => namesAt(path, treatment))
    .length.toLocaleString('en-US');

const refusedMembers = Object.keys(API_TABLE)
  .map((path) => [
    listed([path.replace(/^(?:globalThis|unexported)\./, '')]),
    listed(namesAt(path, 'refused')),
  ])
  .filter(([, names]) => names !== '');

const TEXT = `<!-- Generated from the source; do not edit. To renew: npx vitest run dev/documents/node-api --update -->

# Node's API

A [program](../your-code/programs.md) gets the API of the Node that runs Lockstep. A table classifies the globals, the exports and the members of their classes: ${count('pure')} are _pure_, so Node's own code runs; ${count('simulated')} are _simulated_; and ${count('refused')} are _refused_. Whatever a newer Node adds is refused too.

These modules are available: ${listed(simulatedModules())}.

## What is refused

Importing something that is refused is harmless. Calling it ends the run with exit code 3, and the error has its name.

Where a simulated object lacks the member, it is \`undefined\`, so a program that tests for it takes its fallback. The result is then incomplete, unless the option \`tolerate\` names the member. If the program fails because it relies on the member, the run ends with exit code 3.

${tableOf(
  ['module', 'instead'],
  unsupportedModuleHints().map(([name, hint]) => [listed([name]), asCode(hint)]),
)}

${tableOf(['object', 'members'], refusedMembers)}

Signatures with ML-DSA and SLH-DSA, and new SLH-DSA keys, are refused, because their randomness cannot follow from the seed.

## Refused options

Setting one of these options ends the run with exit code 3, unless it only raises a limit. An option of the \`node\` command that changes behaviour and is not simulated, such as \`--permission\`, is refused before any run.

${tableOf(
  ['API', 'options'],
  Object.entries(REFUSED_OPTIONS).map(([api, options]) => [listed([api]), listed(Object.keys(options))]),
)}

## What is the same in every version

These differences from the running Node are deliberate. They let a seed give the same run on other machines and versions.

${tableOf(['subject', 'in the simulation'], Object.entries(NORMALISATIONS))}

[Limits](limits.md#differences-from-node) has the other differences.
`;

it("the manual lists what is refused and normalised in Node's API; `-u` updates its page", async () => {
  await expect(await formatted(PAGE, TEXT)).toMatchFileSnapshot(PAGE);
});
