import real from 'node:v8';
import { program } from '../../runtime/current.ts';
import { withUnsupportedStubs } from '../unsupported/unsupported.ts';

const MIB = 2 ** 20;
const HEAP = {
  total_heap_size: 32 * MIB,
  total_heap_size_executable: MIB,
  total_physical_size: 32 * MIB,
  total_available_size: 2048 * MIB,
  used_heap_size: 16 * MIB,
  heap_size_limit: 2096 * MIB,
  malloced_memory: MIB,
  peak_malloced_memory: MIB,
  does_zap_garbage: 0,
  number_of_native_contexts: 1,
  number_of_detached_contexts: 0,
  total_global_handles_size: 8192,
  used_global_handles_size: 4096,
  external_memory: MIB,
};

const CODE = {
  code_and_metadata_size: MIB,
  bytecode_and_metadata_size: MIB,
  external_script_source_size: MIB,
  cpu_profiler_metadata_size: 0,
};

const SPACES = ['read_only_space', 'new_space', 'old_space', 'code_space', 'large_object_space'].map(
  (space_name) => ({
    space_name,
    space_size: 4 * MIB,
    space_used_size: 2 * MIB,
    space_available_size: 2 * MIB,
    physical_space_size: 4 * MIB,
  }),
);

/** `v8.GCProfiler`, which never records a collection. */
class GCProfiler {
  private startTime: number | null = null;

  start(): void {
    this.startTime ??= program().kernel.now / 1000;
  }

  stop(): object | undefined {
    const { startTime } = this;
    this.startTime = null;
    if (startTime === null) return undefined;
    return { version: 1, startTime, statistics: [], endTime: program().kernel.now / 1000 };
  }

  [Symbol.dispose](): void {
    this.stop();
  }
}

/** Passes an invalid argument to Node's function, which then only throws its validation error. */
function validateWithNode(
  name: 'setFlagsFromString' | 'setHeapSnapshotNearHeapLimit',
  isValid: boolean,
  given: unknown,
): void {
  if (!isValid) (real[name] as (value: unknown) => void)(given);
}

/** The exports of the simulated `node:v8`, with Node's real serialization and constant heap statistics. */
export const v8 = withUnsupportedStubs('v8', real, 'Measure the real program, outside the simulation.', {
  DefaultDeserializer: real.DefaultDeserializer,
  DefaultSerializer: real.DefaultSerializer,
  Deserializer: real.Deserializer,
  GCProfiler,
  Serializer: real.Serializer,
  cachedDataVersionTag: real.cachedDataVersionTag,
  deserialize: real.deserialize,
  getHeapCodeStatistics: () => CODE,
  getHeapSpaceStatistics: () => SPACES,
  getHeapStatistics: () => HEAP,
  promiseHooks: withUnsupportedStubs(
    'v8.promiseHooks',
    real.promiseHooks,
    'Use createHook of node:async_hooks.',
  ),
  serialize: real.serialize,
  setFlagsFromString: (flags: unknown) =>
    validateWithNode('setFlagsFromString', typeof flags === 'string', flags),
  setHeapSnapshotNearHeapLimit: (count: unknown) =>
    validateWithNode('setHeapSnapshotNearHeapLimit', Number.isInteger(count) && Number(count) > 0, count),
  startupSnapshot: real.startupSnapshot,
});
