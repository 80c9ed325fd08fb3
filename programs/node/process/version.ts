/** The main version of the Node that runs this. Where versions differ, programs see what theirs does. */
export const NODE_VERSION = Number.parseInt(process.versions.node, 10);
