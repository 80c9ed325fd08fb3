/** Converts a thrown value to text. Unlike `String`, it also accepts an object that has no working `toString`. */
export function thrownText(value: unknown): string {
  try {
    return String(value);
  } catch {
    return Object.prototype.toString.call(value);
  }
}
