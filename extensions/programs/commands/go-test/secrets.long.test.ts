import { expect, it } from 'vitest';
import { CANARIES } from '../../../../dev/secrets/testing/canaries.ts';
import { LeakyProject } from '../../../../dev/secrets/testing/leaky-project.ts';

const TEST = `package shop

import ("os"; "testing")

func TestLogin(t *testing.T) {
	settings, _ := os.ReadFile(".env")
	t.Logf("%s %q %x", settings, os.Getenv("SHOP_TOKEN"), os.Getenv("SHOP_TOKEN"))
	if os.Getenv("FAILS") == "1" { t.Fatal("refused: " + os.Getenv("SHOP_TOKEN")) }
}
`;

it.each([0, 1])('leaks no secret in go test that exits with %i', async (code) => {
  const project = new LeakyProject([], { 'go.mod': 'module shop\n\ngo 1.22\n', 'shop_test.go': TEST });
  for (const option of ['--verbose', '--json']) {
    const line = `go test . --seeds 1..2 --jobs 1 --env SHOP_TOKEN=${CANARIES.shell} --env FAILS=${code} --junit go.xml ${option}`;
    const { code: found, output } = await project.lockstep(line);
    expect(found, output).toBe(code);
    expect(output).toContain('((secret:API_KEY))');
  }
  expect(project.leaks()).toEqual([]);
});
