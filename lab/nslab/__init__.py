"""Nodes, links and BMCs in Linux namespaces, for the labs that run real daemons. See docs/development/labs.md."""
