import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Shard } from '../../runner/backend/shard.ts';
import { shardLine, writeShard } from '../../runner/campaign/shards/shard-file.ts';
import type { GateOutcome } from '../loop/gate-loop.ts';
import { codeDigest } from '../system/code-digest.ts';
import { testHost } from '../system/test-host.ts';
import { commandOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';
import { directoryOf } from './counterexample-files.ts';

/** One shard of a gate over generated specs. */
interface GeneratedShard extends GateOutcome {
  readonly shard: Pick<Shard, 'number' | 'of'>;
  /** The ids of the properties that all shards together must exercise. */
  readonly required: readonly string[];
  /** The environment variables that decide the inputs of all shards. */
  readonly variables: Readonly<Record<string, string>>;
}

/** The number of gates so far, by shard and test. It tells apart the gates of one test, and tests with one name. */
const GATES_SO_FAR = new Map<string, number>();

/** Writes the file from which `merge` judges the whole gate, and returns the line that names it. */
export function writeGeneratedShard(part: GeneratedShard, location: TestLocation): string {
  const { shard, evidence, hashes, required, variables, elapsedMs } = part;
  const name = `${location.file} > ${location.test}`;
  const key = `${shard.number} ${name}`;
  const number = (GATES_SO_FAR.get(key) ?? 0) + 1;
  GATES_SO_FAR.set(key, number);
  const content = {
    shard: { ...shard, from: 1, to: hashes.length },
    code: codeDigest(),
    scenario: createHash('sha256').update(readFileSync(location.file)).digest('hex').slice(0, 16),
    options: variables,
    gate: { name, id: String(number) },
    frame: { scenario: 'generated', from: 1, to: null, properties: evidence.properties, required },
    rerun: { test: commandOf(location, variables), isWhole: true as const },
    state: evidence.tally.state(),
    hashes,
    slowest: [],
    elapsedMs,
  };
  // A counterexample moves the whole folder of its test aside.
  return shardLine(shard, writeShard(content, `${directoryOf(location)}-shards`, testHost()));
}
