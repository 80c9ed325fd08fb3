/** A `WeakRef` whose target is never collected: garbage collection is not deterministic. */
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

/** A `FinalizationRegistry` that never calls back, because garbage collection is not deterministic. */
export class SimulatedFinalizationRegistry {
  readonly [Symbol.toStringTag] = 'FinalizationRegistry';

  register(): void {}

  unregister(): boolean {
    return false;
  }
}
