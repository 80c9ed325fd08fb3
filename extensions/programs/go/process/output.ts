import { StringDecoder } from 'node:string_decoder';
import { withOriginalNames } from '../compile/linux-overlay.ts';
import type { Stream } from '../linux/devices.ts';
import { framesIn } from './frames.ts';
import type { Frame } from './frames.ts';

/** The merged JSON objects that a Go program has printed. */
export type Reported = Record<string, unknown>;

/** Where output comes from. The Go runtime prints panics itself, not through `os.Stderr`. */
export type OutputStream = Stream | 'runtime';

/** The first line of a panic or of a fatal error, such as a concurrent write to a map. */
const CRASH = /^(?:panic|fatal error): /;

/** Splits the output of a Go program into lines, and keeps its JSON objects and its panic. */
export class GoOutput {
  readonly reported: Reported = {};
  /** The lines that the runtime has printed since a panic began; empty if none has. */
  readonly crash: string[] = [];
  /** The versions of `reported` that have been overwritten since they were last taken. Null if they are not kept. */
  private overwritten: Reported[] | null = null;
  /** The fields that have been printed since the last version was kept or read. */
  private readonly printed = new Set<string>();
  private readonly streams = new Map<OutputStream, { readonly decoder: StringDecoder; partial: string }>();
  private readonly log: (stream: OutputStream, line: string) => void;
  private readonly record: (object: Reported) => void;

  /**
   * `record` receives the objects that are meant for properties: those with the key `lockstep`, and assertions. `log`
   * receives each other line, except those of a panic.
   */
  constructor(log: (stream: OutputStream, line: string) => void, record: (object: Reported) => void) {
    this.log = log;
    this.record = record;
  }

  /** Takes the bytes of one write, which may end anywhere in a line or a character. */
  write(name: OutputStream, bytes: Uint8Array): void {
    const stream = this.streams.getOrInsertComputed(name, () => ({
      decoder: new StringDecoder('utf8'),
      partial: '',
    }));
    const lines = (stream.partial + stream.decoder.write(bytes)).split('\n');
    stream.partial = lines.pop() ?? '';
    for (const line of lines) this.handleLine(name, line);
  }

  /** Handles the lines that have no newline when the program exits. */
  flush(): void {
    for (const [name, { partial }] of this.streams) if (partial !== '') this.handleLine(name, partial);
    this.streams.clear();
  }

  /** Returns the versions of `reported` that lie between the previous call and now. The first call starts keeping them. */
  takeOverwritten(): readonly Reported[] {
    const taken = this.overwritten ?? [];
    this.overwritten = [];
    this.printed.clear();
    return taken;
  }

  private handleLine(stream: OutputStream, line: string): void {
    if (stream === 'runtime' && (this.crash.length > 0 || CRASH.test(line))) {
      this.crash.push(withOriginalNames(line));
      return;
    }
    const object = stream === 'stdout' || stream === 'assertions' ? objectIn(line) : null;
    if (object !== null && (stream === 'assertions' || 'lockstep' in object)) {
      this.record(object);
      return;
    }
    if (object !== null) this.merge(object);
    this.log(stream, line);
  }

  /** Consecutive lines with different fields form one version, because they may describe the same change. */
  private merge(object: Reported): void {
    const fields = Object.keys(object);
    if (fields.some((field) => this.printed.has(field))) {
      this.overwritten?.push({ ...this.reported });
      this.printed.clear();
    }
    for (const field of fields) this.printed.add(field);
    Object.assign(this.reported, object);
  }
}

/** The JSON object that a line consists of; null for any other line. */
function objectIn(line: string): Reported | null {
  if (!line.startsWith('{')) return null;
  try {
    return JSON.parse(line) as Reported;
  } catch {
    return null;
  }
}

/** A panic or fatal error of a Go program. Its stack is the one that Go has printed. */
export class GoPanic extends Error {
  /** The functions of the goroutine that has panicked, innermost first. */
  readonly frames: readonly Frame[];

  /** `lines` are those of {@link GoOutput.crash}. */
  constructor(lines: readonly string[]) {
    const text = lines.join('\n').trimEnd();
    const [heading = '', goroutine = ''] = text.split(/\n+(?=goroutine \d+ )/);
    super(heading.replace(CRASH, ''));
    this.name = text.startsWith('panic') ? 'panic' : 'fatal error';
    this.stack = text;
    this.frames = framesIn(goroutine);
  }
}
