import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { simulate } from '../script/simulate.ts';
import { goProgram } from './go-program.ts';

const PORTS = `package main
import ("net"; "os")
func main() {
	if len(os.Args) > 1 {
		for _, port := range []string{"1001", "1002", "1003"} {
			_, err := net.Dial("tcp", "server:"+port)
			println(err == nil)
		}
		return
	}
	var last net.Listener
	for _, address := range []string{"127.0.0.1:1001", "127.0.0.1:1002", "server:1002", ":1003"} {
		last, _ = net.Listen("tcp", address)
		defer last.Close()
	}
	for { last.Accept() }
}`;

it('refuses another machine at a port that is bound only to loopback', async () => {
  const folder = temporaryProject({ 'go.mod': 'module ports\ngo 1.24\n', 'main.go': PORTS });
  await simulate(1, async (world) => {
    await world.start('server', goProgram(folder));
    await world.sleep('1s');
    await world.start('caller', goProgram(folder, { args: ['call'] }));
    await world.sleep('1s');
    expect(world.logs('caller')).toEqual(['false', 'true', 'true']);
  });
});
