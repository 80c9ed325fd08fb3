import { promiseHooks } from 'node:v8';
import type { Segment } from '../../os/tcp/segment.ts';
import { currentProgramOrNull } from '../current.ts';
import { captureStack } from '../origins.ts';
import type { RunningProgram } from '../running-program.ts';
import { StackFollower, exactStack } from './user-stack.ts';
import type { UserStack } from './user-stack.ts';

/** A pool that gets a connection back may at once send a statement for which other code has been waiting. */
const RELEASE = /^\s+at \S*release\w* /im;

const UNKNOWN: UserStack = { stack: [] };

/** The line of the project that has sent a segment. */
interface Sender {
  readonly line: string;
  readonly caller: string | undefined;
  /** All callers of that line in its program so far. */
  readonly callers: ReadonlySet<string>;
}

const senders = new WeakMap<object, Sender | undefined>();

/** The follower of each program of the user. */
const clients = new WeakMap<RunningProgram, SendingLines>();

/** Ends the stack trace for each promise. It is null while nothing is recorded. */
let stopFollowing: (() => void) | null = null;

/** The lines on whose behalf a program runs. A response continues those of the last segment on its connection. */
class SendingLines {
  readonly byConnection = new Map<string, UserStack>();
  readonly callersByLine = new Map<string, Set<string>>();
  private readonly follower = new StackFollower();
  private known = { event: -1, lines: UNKNOWN };
  readonly program: RunningProgram;

  constructor(program: RunningProgram) {
    this.program = program;
  }

  continueFrom(lines: UserStack): void {
    this.known = { event: this.program.kernel.event, lines };
  }

  follow(): UserStack {
    const { event, lines } = this.known;
    this.continueFrom(this.follower.follow(event === this.program.kernel.event ? lines : UNKNOWN));
    return this.known.lines;
  }
}

/** Returns the follower of the current program, or undefined if it needs none. */
function currentClient(): SendingLines | undefined {
  const program = stopFollowing === null ? null : currentProgramOrNull();
  if (program === null || program.sourceLocations === null || program.kernel.out.isTraced !== true)
    return undefined;
  if (!clients.has(program)) clients.set(program, new SendingLines(program));
  return clients.get(program);
}

/** Begins the recording if this program is a server of a traced run, such as a database. It is too slow for other runs. */
export function recordSendersFor({ admin, kernel }: RunningProgram): void {
  if (admin !== null && kernel.out.isTraced === true)
    stopFollowing ??= promiseHooks.onInit(() => void currentClient()?.follow()) as () => void;
}

/** Remembers the code that is sending a segment. */
export function recordSender(segment: Segment): void {
  const client = currentClient();
  if (
    client === undefined ||
    (segment.kind !== 'syn' && (segment.kind !== 'data' || segment.to !== 'server'))
  )
    return;
  const lines = RELEASE.test(captureStack().stack ?? '') ? UNKNOWN : client.follow();
  client.byConnection.set(segment.connection, lines);
  const [line, caller] = exactStack(lines).map(
    (each) => client.program.sourceLocations?.relative(each) ?? each,
  );
  if (line === undefined) return;
  const callers = client.callersByLine.get(line) ?? new Set();
  client.callersByLine.set(line, caller === undefined ? callers : callers.add(caller));
  senders.set(segment, { line, caller, callers });
}

/** Records that the current program receives a segment. */
export function recordReceipt(segment: Segment): void {
  const client = currentClient();
  client?.continueFrom(client.byConnection.get(segment.connection) ?? UNKNOWN);
}

/** Returns a callback that continues the current lines. A pool hands out an idle connection in the next tick. */
export function withSendingLines<Callback>(callback: Callback): Callback | ((...given: unknown[]) => void) {
  const client = currentClient();
  if (client === undefined || typeof callback !== 'function') return callback;
  const lines = client.follow();
  return (...given) => {
    client.continueFrom(lines);
    Reflect.apply(callback, undefined, given);
  };
}

/** Ends the recording after a run. */
export function stopRecordingSenders(): void {
  stopFollowing?.();
  stopFollowing = null;
}

/** Gives a segment that was joined from several the sender of its first piece, and returns it. */
export function withSenderOf<Joined extends object>(first: object, joined: Joined): Joined {
  senders.set(joined, senders.get(first));
  return joined;
}

/**
 * Returns the line that has sent a segment, as ` (server.js:10)`, or nothing. It adds a caller in another file, which comes
 * first if the line is a helper with several callers.
 */
export function formatSender(segment: object): string {
  const sender = senders.get(segment);
  if (sender === undefined) return '';
  const { line, caller, callers } = sender;
  if (caller === undefined || caller.startsWith(line.replace(/\d+$/, ''))) return ` (${line})`;
  return callers.size > 1 ? ` (${caller}, via ${line})` : ` (${line}, from ${caller})`;
}
