/** The first line of a generated page. */
export const GENERATED =
  '<!-- Generated from the source; do not edit. To renew: npx vitest run dev/reference --update -->';
