import { getDefaultHighWaterMark, setDefaultHighWaterMark } from 'node:stream';

/** The default `highWaterMark` of programs' streams, in bytes. */
const STREAM_BYTES = 16_384;

const BLOB_METHODS = {
  stream: streamOfBlob,
  textStream(this: Blob): ReadableStream {
    return streamOfBlob.call(this).pipeThrough(new TextDecoderStream());
  },
};

/** Makes streams behave the same in every version of Node while programs run. Returns a function that undoes it. */
export function setStreamDefaults(): () => void {
  const bytes = getDefaultHighWaterMark(false);
  const methods = Object.entries(BLOB_METHODS).filter(([name]) => name in Blob.prototype);
  const originals = methods.map(([name]) => [name, Reflect.get(Blob.prototype, name) as unknown] as const);
  // Node 22 raised the default, which would change when backpressure starts.
  setDefaultHighWaterMark(false, STREAM_BYTES);
  // Since Node 24, a blob's stream waits for an iteration of the real event loop, which comes after the step has
  // ended.
  for (const [name, method] of methods) Reflect.set(Blob.prototype, name, method);
  return () => {
    setDefaultHighWaterMark(false, bytes);
    for (const [name, method] of originals) Reflect.set(Blob.prototype, name, method);
  };
}

function streamOfBlob(this: Blob): ReturnType<Blob['stream']> {
  return new ReadableStream({
    type: 'bytes',
    pull: async (controller) => {
      if (this.size > 0) controller.enqueue(new Uint8Array(await this.arrayBuffer()));
      controller.close();
      controller.byobRequest?.respond(0);
    },
  });
}
