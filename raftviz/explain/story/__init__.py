"""A run's story: the moments at which a teacher would speak, each with a sentence or two."""

from raftviz.explain.story.moment import Pace, StoryMoment
from raftviz.explain.story.teller import Teller

__all__ = ["Pace", "StoryMoment", "Teller"]
