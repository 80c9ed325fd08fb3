/** The major version of the running Node. Where versions differ, programs see the behaviour of this one. */
export const NODE_VERSION = Number.parseInt(process.versions.node, 10);
