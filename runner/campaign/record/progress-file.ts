import { createHash } from 'node:crypto';
import type { CampaignProgressFile } from './campaign-progress.ts';
import { migrateVersion1, migrateVersion2 } from './migrate-progress.ts';
import type { ProgressOfVersion1, ProgressOfVersion2 } from './migrate-progress.ts';
import { maskJson, unmaskJson } from '../../../platform/secrets/secrets.ts';

/** `campaign` is a record for `--resume`, and `shard` is a result for `merge`. */
type FileKind = 'campaign' | 'shard';

/** The version of the file format. */
const SCHEMA = 3;

/** Serialises a progress file as two lines: a header with its kind and a digest, and the content. */
export function serializeProgress(kind: FileKind, content: CampaignProgressFile): string {
  const body = maskJson(JSON.stringify(content));
  return `${headOf(kind, SCHEMA, body)}\n${body}\n`;
}

/** Parses a progress file. Returns null if it is of another kind or is corrupt. */
export function parseProgress(text: string, kind: FileKind): CampaignProgressFile | null {
  const [head = '', body = ''] = text.split('\n');
  if (head === headOf(kind, SCHEMA, body)) return JSON.parse(unmaskJson(body)) as CampaignProgressFile;
  if (head === headOf(kind, 2, body))
    return migrateVersion2(JSON.parse(unmaskJson(body)) as ProgressOfVersion2);
  if (head !== headOf(kind, 1, body)) return null;
  return migrateVersion2(migrateVersion1(JSON.parse(body) as ProgressOfVersion1));
}

function headOf(kind: FileKind, schema: number, body: string): string {
  const digest = createHash('sha256').update(body).digest('hex').slice(0, 16);
  return JSON.stringify({ record: kind, schema, digest });
}
