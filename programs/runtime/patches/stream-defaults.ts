import { getDefaultHighWaterMark, setDefaultHighWaterMark } from 'node:stream';

/** So many bytes streams of programs hold by default. */
const STREAM_BYTES = 16_384;

/** Has streams do the same in each version of Node while programs run. Returns what undoes it. */
export function setStreamDefaults(): () => void {
  const bytes = getDefaultHighWaterMark(false);
  const stream: unknown = Reflect.get(Blob.prototype, 'stream');
  // They hold more since version 22, and a program would stop writing at another time.
  setDefaultHighWaterMark(false, STREAM_BYTES);
  // Since version 24, a blob waits for a turn of the real machine's loop, and the step would be over by then.
  Blob.prototype.stream = streamOfBlob;
  return () => {
    setDefaultHighWaterMark(false, bytes);
    Reflect.set(Blob.prototype, 'stream', stream);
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
