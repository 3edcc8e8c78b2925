"""A class's programs, from the download to the command that runs each. All input is untrusted.

`owners` divides a download among the students, `unpacking` reads one student's files, and
`entry_point` finds the program among them.
"""
