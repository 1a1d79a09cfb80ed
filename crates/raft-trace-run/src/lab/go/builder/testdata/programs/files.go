package programs

import (
	"embed"
	"os"
)

var (
	//go:embed "files/a.txt"
	embeddedText string
	//go:embed all:files
	embeddedFolder embed.FS
)

func init() { add(files) }

func files() {
	embedded, err := embeddedFolder.ReadFile("files/sub/b.txt")
	say("go:embed", embeddedText, string(embedded), err)
	read, err := os.ReadFile("files/a.txt")
	say("a file beside the source", string(read), err)
}
