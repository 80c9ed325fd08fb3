// Reads one base64-encoded YAML file from each line of its input, as OpenZiti reads its configuration. Prints one line
// of JSON for each: the error, or the value with all scalars as text.
package main

import (
	"bufio"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"

	"gopkg.in/yaml.v2"
)

func plain(value any) any {
	switch typed := value.(type) {
	case map[any]any:
		entries := map[string]any{}
		for key, each := range typed {
			entries[fmt.Sprint(key)] = plain(each)
		}
		return entries
	case []any:
		items := []any{}
		for _, each := range typed {
			items = append(items, plain(each))
		}
		return items
	}
	return fmt.Sprint(value)
}

func main() {
	lines, output := bufio.NewScanner(os.Stdin), json.NewEncoder(os.Stdout)
	for lines.Scan() {
		file, _ := base64.StdEncoding.DecodeString(lines.Text())
		root := map[any]any{}
		if err := yaml.Unmarshal(file, &root); err != nil {
			output.Encode(map[string]any{"error": err.Error()})
		} else {
			output.Encode(map[string]any{"value": plain(root)})
		}
	}
}
