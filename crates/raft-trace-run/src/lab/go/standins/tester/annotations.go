package tester

// The colors of the course's timeline.
const (
	COLOR_INFO    string = "#FAFAFA"
	COLOR_NEUTRAL string = "#FFECB3"
	COLOR_SUCCESS string = "#C8E6C9"
	COLOR_FAILURE string = "#FFCDD2"
	COLOR_FAULT   string = "#B3E5FC"
	COLOR_USER    string = "#FFF176"
)

// These would draw into the course's timeline of a failed test.
func Annotate(...any)                         {}
func AnnotateCheckerBegin(...any)             {}
func AnnotateCheckerEnd(...any)               {}
func AnnotateCheckerFailure(...any)           {}
func AnnotateCheckerFailureBeforeExit(...any) {}
func AnnotateCheckerNeutral(...any)           {}
func AnnotateCheckerSuccess(...any)           {}
func AnnotateClearFailure(...any)             {}
func AnnotateConnection(...any)               {}
func AnnotateContinuous(...any)               {}
func AnnotateContinuousColor(...any)          {}
func AnnotateContinuousEnd(...any)            {}
func AnnotateInfo(...any)                     {}
func AnnotateInfoInterval(...any)             {}
func AnnotateInterval(...any)                 {}
func AnnotateIntervalColor(...any)            {}
func AnnotatePoint(...any)                    {}
func AnnotatePointColor(...any)               {}
func AnnotateRestart(...any)                  {}
func AnnotateRestartAll(...any)               {}
func AnnotateShutdown(...any)                 {}
func AnnotateShutdownAll(...any)              {}
func AnnotateTest(...any)                     {}
func AnnotateTwoPartitions(...any)            {}
func PostAnnotatorInfoInterval(...any)        {}
func SetAnnotationFinalized()                 {}
func GetAnnotationFinalized() bool            { return false }
func GetAnnotateTimestamp() int64             { return 0 }
func GetAnnotatorTimestamp() int64            { return 0 }
