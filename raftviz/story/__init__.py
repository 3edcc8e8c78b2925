"""A run's story: the moments at which a teacher would speak, each with a sentence or two."""

from raftviz.story.moment import Pace, StoryMoment
from raftviz.story.teller import Teller

__all__ = ["Pace", "StoryMoment", "Teller"]
