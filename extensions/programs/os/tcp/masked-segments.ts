/** The segments with a part of a WebSocket client's frames. A field for this would change the hash of a run. */
export const maskedSegments = new WeakSet<object>();
