"""The parts of tools/dev/lint and tools/dev/tidy. They all run in the project's root folder."""
