"""The parts of tools/lint and tools/tidy. They all run in the project's root folder."""
