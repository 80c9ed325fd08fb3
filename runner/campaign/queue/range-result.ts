import { constants, gunzipSync, gzipSync } from 'node:zlib';
import type { CountedRuns } from '../record/campaign-progress.ts';
import type { SampleRun } from '../sample-run.ts';
import type { SerializedError } from '../../threads/serialized-error.ts';
import { maskJson, unmaskJson } from '../../../platform/secrets/secrets.ts';

/** A worker's result for a range of seeds. */
export interface RangeResult extends Required<CountedRuns> {
  /** The last of these runs, which the campaign may repeat. Absent if there is none. */
  readonly sample?: SampleRun;
  /** The error that ended the next run without a verdict, or null if there was none. */
  readonly fault: SerializedError | null;
  /** The wall-clock time of the runs in milliseconds. */
  readonly realMs: number;
}

/**
 * Compresses a result into a string for the queue, because the server keeps it in memory until it is counted.
 */
export function packResult(result: RangeResult): string {
  const options = { level: constants.Z_BEST_SPEED };
  return gzipSync(maskJson(JSON.stringify(result)), options).toString('base64');
}

/** Restores a result from its compressed string. */
export function unpackResult(text: string): RangeResult {
  return JSON.parse(unmaskJson(gunzipSync(Buffer.from(text, 'base64')).toString('utf8'))) as RangeResult;
}
