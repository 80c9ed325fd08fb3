import type { ChildProcess, SpawnOptions } from 'node:child_process';

/** A throwaway view without a network, for the install and build scripts of an earlier release. */
export interface ScriptView {
  /** Starts a program, given by its absolute path. */
  spawn(argv: readonly [string, ...string[]], options: SpawnOptions & { readonly cwd: string }): ChildProcess;
  /** Returns sentences on what a failed command with this output has lacked because of the view. */
  explain(output: string): Promise<readonly string[]>;
  /** Ends all processes inside. */
  close(): Promise<void>;
}

/**
 * Opens a view in which only `folder` is real.
 *
 * @throws {ProgramError} with the remedy, if this machine permits none
 */
export type OpenScriptView = (folder: string) => Promise<ScriptView>;
