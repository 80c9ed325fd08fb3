const BLOB_METHODS = {
  stream: streamOfBlob,
  textStream(this: Blob): ReadableStream {
    return streamOfBlob.call(this).pipeThrough(new TextDecoderStream());
  },
};

/**
 * Replaces the streams of blobs while programs run, and returns a function that undoes it. Node's own wait for an
 * iteration of the real event loop, which comes after the step has ended.
 */
export function replaceBlobStreams(): () => void {
  const originals = Object.keys(BLOB_METHODS)
    .filter((name) => name in Blob.prototype)
    .map((name) => [name, Reflect.get(Blob.prototype, name) as unknown] as const);
  for (const [name] of originals) Reflect.set(Blob.prototype, name, Reflect.get(BLOB_METHODS, name));
  return () => {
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
