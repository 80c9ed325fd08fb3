/** `WeakRef`, as if memory were never short: when a real one loses its target is decided by no seed. */
export class SimulatedWeakRef<T extends object> {
  readonly #target: T;

  constructor(target: T) {
    this.#target = target;
  }

  get [Symbol.toStringTag](): string {
    return 'WeakRef';
  }

  deref(): T {
    return this.#target;
  }
}

/** `FinalizationRegistry`, which never calls back, for the same reason. */
export class SimulatedFinalizationRegistry {
  readonly [Symbol.toStringTag] = 'FinalizationRegistry';

  register(): void {}

  unregister(): boolean {
    return false;
  }
}
