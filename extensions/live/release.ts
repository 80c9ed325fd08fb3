/**
 * The version of the package, which controllers and members report. It is a constant because this code also runs in
 * users' bundles, which have no `package.json`. A test compares the two.
 */
export const RELEASE = '0.6.0';
