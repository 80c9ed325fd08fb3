type Setter = (value: never) => void;

/**
 * Creates a getter and a setter for a program's private copy of a process-wide Node setting. Node's own
 * setter validates each value, after which the process's value is restored immediately.
 */
export function settingOf<T>(read: () => T, write: Setter): [read: () => T, write: (value: unknown) => void] {
  let own = read();
  return [
    () => own,
    (value) => {
      const before = read();
      write(value as never);
      own = read();
      write(before as never);
    },
  ];
}
