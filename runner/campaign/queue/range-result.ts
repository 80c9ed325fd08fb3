import { constants, gunzipSync, gzipSync } from 'node:zlib';
import type { CountedRuns } from '../record/progress-file.ts';
import type { SerializedError } from '../../threads/serialized-error.ts';

/** What a worker has made of a range of seeds. */
export interface RangeResult extends Required<CountedRuns> {
  /** Why the next run came to no verdict; null if the range is complete. */
  readonly fault: SerializedError | null;
  /** How long the runs have taken. */
  readonly realMs: number;
}

/** The result as a text for the queue: it is kept in the server's memory until it is counted. */
export function packed(result: RangeResult): string {
  const options = { level: constants.Z_BEST_SPEED };
  return gzipSync(JSON.stringify(result), options).toString('base64');
}

/** The result that a text was made of. */
export function unpacked(text: string): RangeResult {
  return JSON.parse(gunzipSync(Buffer.from(text, 'base64')).toString('utf8')) as RangeResult;
}
