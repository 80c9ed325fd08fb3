import { existsSync } from 'node:fs';

/** A bundle is one folder below the root, this source file two, and its compiled module in `dist/` three. */
const CANDIDATES = ['../', '../../', '../../../'].map((above) => new URL(above, import.meta.url));

/** The root folder of the checkout or of the installed package. */
export const PACKAGE_ROOT: URL =
  CANDIDATES.find((folder) => existsSync(new URL('package.json', folder))) ?? new URL('../', import.meta.url);
