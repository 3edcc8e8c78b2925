"""Running an unchanged solution to MIT's 6.5840 (6.824) Raft lab as a lab program.

`sources` finds the student's files, `workspace` combines them with the driver in `go/`, `build`
compiles the result, and `probe` reads what the executable found out about the solution.
The executable speaks the lab protocol like any other program, so the stages know nothing about Go.
"""
