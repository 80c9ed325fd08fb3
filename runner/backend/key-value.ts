/** A value for a key of a scenario, both as the user wrote them. The value is YAML. */
export interface KeyValue {
  readonly key: string;
  readonly value: string;
}

/** Formats a value as `--set` takes it: `inter=2s`. */
export function formatKeyValue({ key, value }: KeyValue): string {
  return `${key}=${value}`;
}
