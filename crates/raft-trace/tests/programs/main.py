from raft_trace import run, trace

with run("my test"):
    trace(7, event="start", vote=None)
    trace(7, role="leader", term=3, log=[1, 1, 3])
