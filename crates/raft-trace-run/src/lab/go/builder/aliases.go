//go:build go1.23 && !go1.27

package main

import "os"

// The type checker needs this setting for generic aliases, but our go.mod asks for a Go in which it is off. Go 1.27 has
// removed the setting. A go:debug directive would fail the vet of Go 1.21.
func init() { _ = os.Setenv("GODEBUG", os.Getenv("GODEBUG")+",gotypesalias=1") }
