/** What a request asks of a database or a mock: a statement, a command, an API call or a mail. */
export interface Operation {
  readonly text: string;
  /** The text without its values, by which the same operation is recognised in another experiment. */
  readonly shape: string;
  /** Tables; for other servers than SQL databases, the name of the node. */
  readonly reads: readonly string[];
  readonly writes: readonly string[];
}

/** A part of what a client sends that can be delayed as a whole. */
export interface Unit {
  readonly bytes: Buffer;
  /** Null for a login, a ping and the like. */
  readonly operation: Operation | null;
  readonly hasReply: boolean;
}

/** The end of a server's reply to a unit. */
export interface Reply {
  readonly result: string;
  readonly isError: boolean;
  readonly isInTransaction: boolean;
}

/** Follows one connection. The bytes of the units are those that the client has sent, in order. */
export interface Protocol {
  /** Whether a transaction belongs to a session that can use any connection. */
  readonly hasSessions?: boolean;
  /** The units that are complete with this data. */
  split(data: Buffer): readonly Unit[];
  /** The replies that are complete with this data. */
  replies(data: Buffer): readonly Reply[];
}

/** Bytes that are passed on without meaning. */
export function opaque(bytes: Buffer): Unit {
  return { bytes, operation: null, hasReply: false };
}
