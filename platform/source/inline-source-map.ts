/** Returns the comment that attaches a source map, given as JSON, to the code before it. */
export function inlineSourceMap(json: string): string {
  return `\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(json).toString('base64')}`;
}
