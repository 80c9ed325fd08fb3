import { program } from '../../runtime/current.ts';
import { unsupported } from '../unsupported/unsupported.ts';
import type { Field } from './protocol/header-block.ts';

/** Node's defaults for the limits that an ordinary peer can reach. `maxSessionMemory` counts megabytes. */
const DEFAULTS = {
  maxHeaderListPairs: 128,
  maxSendHeaderBlockLength: 65_536,
  maxSessionMemory: 10,
  streamResetBurst: 1000,
  streamResetRate: 33,
};

/** The options of a session that set its limits. */
export type LimitOptions = Partial<typeof DEFAULTS>;

/** Node fails a stream or the session beyond these limits, in ways that depend on its version. So a run ends there. */
export class SessionLimits {
  private readonly options: LimitOptions;
  /** The resets that count against the burst, as of `resetAt`. */
  private resets = 0;
  private resetAt = 0;

  constructor(options: LimitOptions) {
    this.options = options;
  }

  sent(fields: readonly Field[]): void {
    const bytes = fields.reduce((sum, { name, value }) => sum + name.length + value.length, 0);
    this.expectWithin('maxSendHeaderBlockLength', bytes);
  }

  /** `unsentBytes` is the data that the session's streams have yet to send. */
  received(fields: readonly Field[], unsentBytes: number): void {
    this.expectWithin('maxHeaderListPairs', fields.length);
    this.expectWithin('maxSessionMemory', unsentBytes / 1e6);
  }

  /** A client has reset a stream. */
  reset(): void {
    const { now } = program().kernel;
    const forgiven = ((now - this.resetAt) / 1e6) * this.limitOf('streamResetRate');
    [this.resets, this.resetAt] = [Math.max(0, this.resets - forgiven) + 1, now];
    this.expectWithin('streamResetBurst', this.resets);
  }

  private limitOf(option: keyof LimitOptions): number {
    return this.options[option] ?? DEFAULTS[option];
  }

  private readonly expectWithin = (option: keyof LimitOptions, value: number): void => {
    const limit = this.limitOf(option);
    if (value > limit)
      unsupported(
        `an HTTP/2 session beyond its ${option} of ${limit}`,
        'Node would fail the stream or the session. Stay within the limit, or raise that option.',
        this.expectWithin,
      );
  };
}
