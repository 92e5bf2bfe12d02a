"""Runs the tests, the steps of scripts/verify and the parts of scripts/explore, and records their results."""
