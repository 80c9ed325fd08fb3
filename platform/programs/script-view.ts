/** A part of Node's `ChildProcess`. Lockstep's public types reach this file, and must compile without those of Node. */
export interface ScriptProcess {
  readonly stdin: { end(): unknown } | null;
  readonly stdout: AsyncIterable<Uint8Array> | null;
  readonly stderr: AsyncIterable<Uint8Array> | null;
  on(event: 'close' | 'error', listener: (codeOrError: unknown) => void): ScriptProcess;
}

/** A throwaway view without a network, for the install and build scripts of an earlier release. */
export interface ScriptView {
  /** Starts a program, given by its absolute path. */
  spawn(
    argv: readonly [string, ...string[]],
    options: { readonly cwd: string; readonly env: Readonly<Record<string, string | undefined>> },
  ): ScriptProcess;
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
