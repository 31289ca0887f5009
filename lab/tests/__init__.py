"""Fast tests of the labs' own logic. They need neither root nor daemons. Run them with .ci/check-scripts."""
