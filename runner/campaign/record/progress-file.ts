import { createHash } from 'node:crypto';
import type { CampaignState, SlowSeed } from '../../../reports/index.ts';
import type { ExternalInputs } from '../../backend/external-inputs.ts';

/** What runs of a campaign have shown, in the order of their seeds: all so far, those of one machine, or a range that a worker has made. */
export interface CountedRuns {
  readonly state: CampaignState;
  /** The hashes of the runs; absent: they are not needed, since no other part will be added. */
  readonly hashes?: readonly string[];
  /** The longest runs first; absent: they are not known any more. */
  readonly slowest?: readonly SlowSeed[];
  /** What the code of a user's system has read; absent: nothing, or nothing is known of that. */
  readonly inputs?: ExternalInputs;
}

/** How far a campaign has come, or a part of it, in a file that a later command reads. */
export interface CampaignProgressFile extends CountedRuns {
  /** Digest of the code that has made the runs. */
  readonly code: string;
  /** Digest of what the scenario says, a configuration of the user's included. */
  readonly scenario: string;
  /** The options that decide what the campaign is, by name. */
  readonly options: Readonly<Record<string, string>>;
  /** Real time that it has taken so far. */
  readonly elapsedMs: number;
}

/** `campaign`: to be gone on with; `shard`: a part, to be added up. */
type FileKind = 'campaign' | 'shard';

/** Changes when the files are written differently: older ones are not understood then. */
const SCHEMA = 1;

/** The text of such a file, as two lines: what it is, with a digest, and its content. */
export function progressText(kind: FileKind, content: CampaignProgressFile): string {
  const body = JSON.stringify(content);
  return `${headOf(kind, body)}\n${body}\n`;
}

/** What such a text says; null if it is none of this kind, or was damaged. */
export function progressIn(text: string, kind: FileKind): CampaignProgressFile | null {
  const [head = '', body = ''] = text.split('\n');
  return head === headOf(kind, body) ? (JSON.parse(body) as CampaignProgressFile) : null;
}

function headOf(kind: FileKind, body: string): string {
  const digest = createHash('sha256').update(body).digest('hex').slice(0, 16);
  return JSON.stringify({ record: kind, schema: SCHEMA, digest });
}
