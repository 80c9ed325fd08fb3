import { dirname, resolve } from 'node:path';
import { LAB_SEED } from '../experiments/lab/simulated/warm-world.ts';
import { proofs } from '../experiments/proof.ts';
import type { ExperimentData } from '../experiments/proof.ts';
import { withRelativeLines } from '../experiments/verdict/calls/reported-calls.ts';
import type { Host } from '../../../runner/host/host.ts';
import { ProtectedFiles } from '../../../runner/files/protected-files.ts';
import { interruptedAt } from '../../../runner/host/interrupt.ts';
import { writeFileWhole } from '../../../runner/files/output-file.ts';
import { execute } from '../../../runner/run/execute.ts';
import { loadSystem } from '../../../runner/system/load-system.ts';
import { openSystem } from '../../../runner/system/system-backend.ts';
import { pathFrom } from '../../../runner/files/system-path.ts';
import type { Tasks } from './tasks.ts';
import { maskedExperiment } from '../experiments/masked-experiment.ts';

const MAX_LINE_LENGTH = 120;

/** Formats JSON so that a short value, such as a row, has one line. */
function formatData(value: unknown, indent = ''): string {
  const line = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || indent.length + line.length <= MAX_LINE_LENGTH)
    return line;
  const isList = Array.isArray(value);
  const items = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .map(
      ([key, item]) =>
        `${indent}  ${isList ? '' : `${JSON.stringify(key)}: `}${formatData(item, `${indent}  `)}`,
    );
  return `${isList ? '[' : '{'}\n${items.join(',\n')}\n${indent}${isList ? ']' : '}'}`;
}

/** Writes the module whose default export reproduces a finding. The paths are relative to the host's directory. */
export function writeExperiment(file: string, system: string, data: ExperimentData, host: Host): void {
  const path = resolve(host.directory, file);
  const lines = [
    '// Written by `lockstep check`. It holds the requests, and the data before them.',
    "import { experiment } from 'lockstep';",
    `import system from ${JSON.stringify(pathFrom(dirname(path), system, host.directory))};`,
    '',
    `export default experiment(system, ${formatData(maskedExperiment(data))});`,
  ];
  writeFileWhole(path, `${lines.join('\n')}\n`);
}

/** Runs the module of an experiment as a system. If it fails, its trace, report and page are in `directory`. */
export async function prove(
  { file, directory }: Tasks['proof']['given'],
  host: Host,
  isWanted: () => boolean,
): Promise<Tasks['proof']['result']> {
  const loaded = await loadSystem(file, host.directory);
  const changes = { nodes: null, durationMicros: null, config: null, properties: null };
  const opened = openSystem({ loaded, scenario: null }, changes, host);
  const { report } = await execute(() => opened.prepare(LAB_SEED, true), {
    host,
    directory,
    out: directory,
    scenario: opened.name,
    seed: LAB_SEED,
    rerun: ['--system', file],
    inputs: new ProtectedFiles([file], host.directory),
    trace: true,
    watched: false,
    // The finding names the events that matter, so the run need not be repeated to find them.
    explainMs: 0,
    async yieldNow(reach) {
      await host.yieldNow();
      if (!isWanted()) throw interruptedAt(reach);
    },
    wantsFiles: () => true,
  });
  const finding = proofs.get(loaded.system) ?? null;
  if (finding === null) return null;
  return { finding: withRelativeLines(finding, host.directory), files: report.files };
}
