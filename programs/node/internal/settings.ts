type Setter = (value: never) => void;

/**
 * A setting of Node, as one program has it. Node's own function looks at the value, and what the simulator had is put back at once.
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
