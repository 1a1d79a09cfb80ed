package host

// This file collects what has gone wrong in a run. The first harm ends the run, but warnings do not.

import "rafttrace/lab/sim"

var (
	firstHarm *Harm
	warnings  []Warning
)

// Report ends the run after this step, unless something else has already done harm.
func Report(found Harm) {
	if currentHarm() == nil {
		firstHarm = &found
	}
}

// currentHarm returns the first thing in this run that the course's tests would reject, or nil.
func currentHarm() *Harm {
	if failed := sim.Failed; firstHarm == nil && failed != nil {
		firstHarm = &Harm{Kind: failed.Kind, Server: max(failed.Server, 0), Details: failed.Details, At: failed.At}
	}
	return firstHarm
}

// Warn keeps the first warning of each kind.
func Warn(kind string, details ...string) {
	for _, known := range warnings {
		if known.Kind == kind {
			return
		}
	}
	warnings = append(warnings, Warning{kind, details})
}
