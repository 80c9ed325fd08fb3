import { unsupportedFunction } from '../unsupported/unsupported.ts';

type Bytes = ArrayBuffer | NodeJS.ArrayBufferView;

/** The synchronous part of `WebAssembly`. */
interface Synchronous {
  readonly Module: new (bytes: Bytes) => object;
  readonly Instance: new (module: object, imports?: object) => object;
}

const real = Reflect.get(globalThis, 'WebAssembly') as Synchronous;

const STREAMING_HINT = 'Read the file, and use WebAssembly.compile.';

async function compile(bytes: Bytes): Promise<object> {
  await Promise.resolve();
  return new real.Module(bytes);
}

async function instantiate(source: Bytes | object, imports?: object): Promise<object> {
  if (source instanceof real.Module) return new real.Instance(source, imports);
  const module = await compile(source as Bytes);
  return { module, instance: new real.Instance(module, imports) };
}

/** The simulated `WebAssembly` global, which compiles on the current thread instead of in the background. */
export const SimulatedWebAssembly = Object.create(real, {
  compile: { value: compile },
  instantiate: { value: instantiate },
  compileStreaming: { value: unsupportedFunction('WebAssembly.compileStreaming', STREAMING_HINT) },
  instantiateStreaming: { value: unsupportedFunction('WebAssembly.instantiateStreaming', STREAMING_HINT) },
}) as object;
