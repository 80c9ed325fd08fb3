import type { Micros, TraceEvent } from '../../sim/index.ts';
import { nameOfPayload } from '../../sim/primitives/values/payloads.ts';
import type { ByteWriter } from './encoding/byte-writer.ts';
import { StringTable } from './encoding/string-table.ts';
import { channelKey } from './page-data.ts';
import type { HistoryColumns } from './page-data.ts';
import { StateHistory } from './state-history.ts';

/** Records the message or request that each event receives. */
export class MessageRecorder {
  /** The number of recorded changes of all fields. */
  changes = 0;
  /** The distinct kinds of message. */
  private readonly kinds = new StringTable();
  /** Successive messages of one kind between two nodes differ in few fields, so only their changes are stored. */
  private readonly channels = new Map<string, StateHistory>();
  private readonly values: StringTable;

  constructor(values: StringTable) {
    this.values = values;
  }

  /**
   * Returns the code of the kind of an event's message, or 0 if it has none. `from` and `to` are the indexes of its nodes.
   * Without `withFields`, only the kind is recorded.
   */
  add(event: TraceEvent, from: number, to: number, withFields: boolean): number {
    const payload = event['message'] ?? event['body'];
    if (payload === undefined) return 0;
    const code = this.kinds.numberOf(nameOfPayload(payload)) + 1;
    const key = channelKey(code, from, to);
    const channel = this.channels.getOrInsertComputed(key, () => new StateHistory(this.values));
    const before = channel.changes;
    if (withFields) channel.record(event.n, payload);
    this.changes += channel.changes - before;
    return code;
  }

  /** Writes the history of each channel, in the order of their keys, so that those of one kind compress together. */
  write(columns: HistoryColumns<ByteWriter>, times: readonly Micros[]): void {
    for (const key of [...this.channels.keys()].sort()) this.channels.get(key)?.write(columns, times);
  }
}
