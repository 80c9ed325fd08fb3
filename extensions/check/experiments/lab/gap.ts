/** Something that a check has left out. The check is incomplete, unless the accept file lists `unchecked NAME`. */
export interface Gap {
  readonly name: string;
  /** A sentence without its full stop. */
  readonly text: string;
}
