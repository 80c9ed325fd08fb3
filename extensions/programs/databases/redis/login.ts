/** The arguments with which a command logs in. */
export interface Credentials {
  /** The position of the first of them in the command. */
  readonly at: number;
  /** A password alone, which is that of the default user, or a user and a password. */
  readonly values: readonly string[];
}

/** Finds the credentials in `AUTH [user] password` or `HELLO 3 AUTH user password`. Any other command has none. */
export function credentialsIn(args: readonly string[]): Credentials | null {
  const words = args.slice(0, 5).map((arg) => arg.toUpperCase());
  if (words[0] === 'AUTH')
    return args.length === 2 || args.length === 3 ? { at: 1, values: args.slice(1) } : null;
  // The name of a client may be the word AUTH.
  const at = words[2] === 'SETNAME' ? 5 : 3;
  return words[0] === 'HELLO' && words[at - 1] === 'AUTH' && args.length > at + 1
    ? { at, values: args.slice(at, at + 2) }
    : null;
}
