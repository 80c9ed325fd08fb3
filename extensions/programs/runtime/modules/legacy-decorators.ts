type Decorator = (target: object, key?: PropertyKey, descriptor?: unknown) => unknown;

/** The API that the package `reflect-metadata` adds to `Reflect`. */
interface MetadataApi {
  readonly metadata?: (key: string, value: unknown) => Decorator;
}

/**
 * Creates the helper functions that compiled legacy decorators call. `reflect` returns the program's
 * `Reflect`. Migration scripts receive this function as source text, so it must not refer to anything outside
 * itself.
 */
export function decoratorHelpers(reflect: () => MetadataApi): object {
  /**
   * Corrects a design-time type. The compiler sees one file at a time, and assumes that an imported type is a
   * class. As with `tsc`, an enum becomes the type of its values, and any other non-class becomes `Object`.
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
    /**
     * Applies decorators to a member or, without a key, to a class. `descriptor` is null for a method or
     * accessor, and undefined for a field.
     */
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
