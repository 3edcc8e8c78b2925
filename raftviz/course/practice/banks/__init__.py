"""Question banks: many variants of each kind, as files for a learning platform or a printer.

`bank` draws the questions, `content` lays one out, and `formats` lists the modules that write files.
"""
