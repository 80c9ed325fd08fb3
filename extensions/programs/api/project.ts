/* Reads a user's project as `program()` does: its layout and its start command. */

export { packageRootOf } from '../runtime/modules/project-layout.ts';
export { ProgramError } from '../../../platform/programs/program-error.ts';
export { pathOf } from '../runtime/program-options.ts';
export type { ProgramCall } from '../runtime/program.ts';
export { NODE_OPTIONS_WITH_VALUE, parseOptions } from '../runtime/start/node-arguments.ts';
export { isCommand } from '../runtime/start/program-code.ts';
export { resolveStart } from '../runtime/start/start-command.ts';
export { isTypeScriptLoader } from '../runtime/modules/typescript-hooks.ts';
