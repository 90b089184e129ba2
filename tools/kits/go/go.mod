module whitewater

// The kit needs Go 1.27, but go refuses a module whose dependency names a later version than its
// own. This line lets older modules require the kit, such as a course's, or an old commit's.
// A file that needs a later language, such as min and max, has the line `//go:build go1.27`.
go 1.19
