export class NotFound extends Error {}
export const helper = () => {};
