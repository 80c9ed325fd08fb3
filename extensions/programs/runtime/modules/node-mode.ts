/** What the command `node` and its options decide about a program, its threads and its child processes. */
export interface NodeMode {
  /** Whether modules are found and linked by Node's own rules alone. Otherwise, what `tsx` and bundlers accept works too. */
  readonly isStrict: boolean;
  /** Whether TypeScript is compiled as by Node's own type stripping, which reads no `tsconfig.json`. */
  readonly stripsTypes: boolean;
  /** The files of `--env-file`, which Node reads with its own parser. */
  readonly envFiles?: readonly string[];
  /** `--expose-gc`. */
  readonly exposesGc?: true;
  /** `--max-http-header-size`. */
  readonly maxHeaderBytes?: number;
  /** `--unhandled-rejections`. */
  readonly rejections?: string;
}

/** The mode of a program that is started by its file name, or by a command with a loader of its own. */
export const LENIENT: NodeMode = { isStrict: false, stripsTypes: false };
