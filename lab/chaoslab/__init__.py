"""Faults, oracles and regression cases for clusters of real daemons. See docs/development/labs.md."""
