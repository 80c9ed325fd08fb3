type Decorator = (target: object, key?: PropertyKey, descriptor?: unknown) => unknown;

/** The API that the package `reflect-metadata` adds to `Reflect`. */
interface MetadataApi {
  readonly metadata?: (key: string, value: unknown) => Decorator;
}

/**
 * The functions that compiled legacy decorators call. `reflect`: the program's `Reflect`. Migration scripts get the text of this function,
 * so it refers to nothing outside of itself.
 */
export function decoratorHelpers(reflect: () => MetadataApi): object {
  /**
   * The compiler sees one file at a time, and takes an imported type for a class. An enum becomes the type of its values, as with `tsc`,
   * and anything else that is no class becomes `Object`.
   */
  function designType(type: unknown): unknown {
    if (typeof type !== 'object' || type === null) return type;
    const values = Object.entries(type).flatMap(([name, value]) =>
      /^-?\d/.test(name) ? [] : [typeof value],
    );
    if (values.length > 0 && values.every((each) => each === 'string')) return String;
    return values.length > 0 && values.every((each) => each === 'number') ? Number : Object;
  }

  return {
    /** `descriptor` is null for a method or accessor, and undefined for a field. Without a key, the target is a class. */
    decorate(
      decorators: readonly (Decorator | undefined)[],
      target: object,
      key?: PropertyKey,
      descriptor?: unknown,
    ) {
      const applied = decorators.toReversed();
      if (key === undefined)
        return applied.reduce<object>((result, each) => each?.(result) ?? result, target);
      const initial = descriptor === null ? Object.getOwnPropertyDescriptor(target, key) : descriptor;
      const final = applied.reduce((result, each) => each?.(target, key, result) || result, initial);
      if (final) Object.defineProperty(target, key, final as PropertyDescriptor);
      return final;
    },
    decorateParam:
      (index: number, decorator: Decorator): Decorator =>
      (target, key) =>
        void decorator(target, key, index),
    decorateMetadata: (key: string, type: unknown): Decorator | undefined =>
      reflect().metadata?.(key, Array.isArray(type) ? type.map(designType) : designType(type)),
  };
}
