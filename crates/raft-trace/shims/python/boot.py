"""Loads the Python shim, whose modules arrive as the first line of input: see raft-trace-run/src/maelstrom/shims.rs."""

import sys

# With -c, the current folder comes first on the path, and a file in it could hide a standard module.
sys.path[:] = filter(None, sys.path)


def boot() -> None:
    import json
    from types import ModuleType

    package = sys.modules["raft_shim"] = ModuleType("raft_shim")
    package.__path__ = []
    for name, source in json.loads(sys.stdin.buffer.readline()):
        module = sys.modules[f"raft_shim.{name}"] = ModuleType(f"raft_shim.{name}")
        module.__package__ = "raft_shim"
        exec(compile(source, f"<shim {name}>", "exec"), vars(module))
    sys.modules["raft_shim.main"].main()


boot()
