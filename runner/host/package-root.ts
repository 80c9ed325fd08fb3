import { existsSync } from 'node:fs';

/** The folders that may be the package's root: one level up from a bundle, two from this source, three from `dist/`. */
const CANDIDATES = ['../', '../../', '../../../'].map((above) => new URL(above, import.meta.url));

/** The root folder of the checkout or of the installed package. */
export const PACKAGE_ROOT: URL =
  CANDIDATES.find((folder) => existsSync(new URL('package.json', folder))) ?? new URL('../', import.meta.url);
