import { resolve } from 'node:path';
import { decodeRecorded, mermaidDiagram, pageRunOf, perfettoTrace, shivizLog } from '../../reports/index.ts';
import type { DecodedRun } from '../../reports/index.ts';
import type { OpenTrace } from '../backend/simulation-backend.ts';
import { contentLike, writeFileWhole } from '../files/output-file.ts';
import type { Host } from '../host/host.ts';
import { besideTrace } from './beside-trace.ts';
import type { ShownRun } from './trace-page.ts';
import { maskShownJson } from '../../platform/secrets/secrets.ts';

/** The formats of other tools that a run can be written in. */
export const EXPORT_FORMATS = ['shiviz', 'perfetto', 'mermaid'] as const;

/** One of {@link EXPORT_FORMATS}. */
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

/** The writer and the file extension of each export format. */
const WRITERS: Readonly<Record<ExportFormat, readonly [write: (run: DecodedRun) => string, ending: string]>> =
  {
    shiviz: [shivizLog, 'shiviz.log'],
    perfetto: [perfettoTrace, 'perfetto.json'],
    mermaid: [mermaidDiagram, 'mmd'],
  };

/** Converts the run of a trace to another tool's format. */
export function formatExport(
  format: ExportFormat,
  { prepared }: OpenTrace,
  { result, recorded }: ShownRun,
): string {
  const run = pageRunOf({ ...prepared, result, files: {}, rerun: null, replay: '' }, null, 'found');
  return WRITERS[format][0](decodeRecorded(run, recorded, maskShownJson));
}

/** Writes an export beside its trace. Returns its path from the current directory. */
export function writeExport(format: ExportFormat, file: string, text: string, { directory }: Host): string {
  const path = besideTrace(file, WRITERS[format][1], directory);
  writeFileWhole(resolve(directory, path), text, contentLike(resolve(directory, file), 'masked'));
  return path;
}
