interface Variant {
  readonly kind: string;
}

/**
 * A released union, with those variants of today's union whose `kind` is new. The released variants keep their released
 * form, so a change to one of them still fails the comparison. If one is gone, the result is a type that nothing fits.
 */
export type WithNewVariants<Released extends Variant, Today extends Variant> = [Released['kind']] extends [
  Today['kind'],
]
  ? Released | Exclude<Today, { readonly kind: Released['kind'] }>
  : { readonly removedVariant: Exclude<Released['kind'], Today['kind']> };
