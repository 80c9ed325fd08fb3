/** Matches the packages with the helpers by which compilers turn `await` into a generator. Without one, each script has a copy. */
export const HELPER_PACKAGE = /\/node_modules\/(?:tslib|@babel\/runtime[\w-]*|@swc\/helpers)\//;

/** Matches the name of the function with which a promise starts a lazy query. */
export const THEN = /\bthen$/;
