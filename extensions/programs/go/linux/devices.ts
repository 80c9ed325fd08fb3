import { seededBytes } from '../../node/crypto/seeded-bytes.ts';
import { Description } from './description.ts';

/** The streams of a process that Lockstep reads. */
export type Stream = 'stdout' | 'stderr' | 'assertions';

/** The device to which Antithesis's SDK writes its assertions. */
export const ASSERTIONS_DEVICE = '/dev/assertions';

/** A file whose calls never wait: a character device, or a standard stream. */
export class Device extends Description {
  readonly type: 'device' | 'pipe';
  readonly behaviour: Behaviour;

  constructor(flags: number, behaviour: Behaviour) {
    super(flags);
    this.behaviour = behaviour;
    this.type = behaviour.isPipe === true ? 'pipe' : 'device';
  }

  read(into: Buffer): number {
    return this.behaviour.read?.(into) ?? 0;
  }

  write(bytes: Buffer): number {
    this.behaviour.write?.(bytes);
    return bytes.length;
  }

  protected close(): void {}
}

/** What a device does. By default, it is empty and discards what is written. */
export interface Behaviour {
  readonly read?: (into: Buffer) => number;
  readonly write?: (bytes: Buffer) => void;
  readonly isPipe?: true;
  readonly takesAssertions?: true;
}

/** Whether the program's assertions go to a file. */
export function takesAssertions(file: Description): boolean {
  return file instanceof Device && file.behaviour.takesAssertions === true;
}

/** The devices of the simulated machine, by path. Standard output and standard error are pipes, as in a container. */
export function devicesOf(output: (stream: Stream, bytes: Buffer) => void): ReadonlyMap<string, Behaviour> {
  const random: Behaviour = { read: (into) => seededBytes(into.length).copy(into) };
  return new Map<string, Behaviour>([
    ['/dev/stdin', {}],
    ['/dev/stdout', { write: (bytes) => output('stdout', bytes), isPipe: true }],
    ['/dev/stderr', { write: (bytes) => output('stderr', bytes), isPipe: true }],
    ['/dev/null', {}],
    ['/dev/zero', { read: (into) => into.fill(0).length }],
    ['/dev/random', random],
    ['/dev/urandom', random],
    [ASSERTIONS_DEVICE, { write: (bytes) => output('assertions', bytes), takesAssertions: true }],
  ]);
}
