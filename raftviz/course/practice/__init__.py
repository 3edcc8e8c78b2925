"""Generated practice questions, and their export as question banks.

`question` defines what every kind produces, `catalog` lists the kinds, and `kinds` generates them.
"""
