"""The built-in material around the lessons: glossary, lecture plans, exercises and editions."""
